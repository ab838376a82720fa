package repository_test

import (
	"go/types"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/tools/go/packages"

	"github.com/punchclock/punchclock/node/lab/longtest"
)

// notTheProduct matches the public packages, whose callers are other people's programs, and the packages that support tests.
var notTheProduct = regexp.MustCompile(`/node/(client|punch|attendance)$|/(lab|testkit|[a-z]+test)(/|$)`)

// conventional are the methods that libraries call through an interface which the product need not import.
var conventional = []string{"Unwrap", "Is", "MarshalText", "UnmarshalText"}

// probes are the methods by which tests in another package wait for a state that has no other outward sign.
var probes = []string{"Pool.Orphans", "Slots.Taken"}

// `make deadcode` finds unused functions. It sees neither constants nor types, and it keeps every exported method of a type
// that is stored in an interface.
func TestTheProductUsesWhatItExports(t *testing.T) {
	longtest.Skip(t, "it checks the types of the whole module")
	enterRoot(t)
	generated := make(map[string]bool)
	for _, f := range sources(t) {
		generated[module+"/"+f.path] = f.generated
	}
	const mode = packages.NeedName | packages.NeedImports | packages.NeedTypes | packages.NeedSyntax | packages.NeedTypesInfo
	all, err := packages.Load(&packages.Config{Mode: mode, Context: t.Context()}, "./...")
	if err != nil || packages.PrintErrors(all) > 0 {
		t.Fatalf("the packages did not load: %v", err)
	}
	uses := usesIn(all)
	for _, p := range all {
		if notTheProduct.MatchString(p.PkgPath) {
			continue
		}
		for _, o := range p.TypesInfo.Defs {
			if o == nil || !o.Exported() || uses.needs(o) {
				continue
			}
			at := p.Fset.Position(o.Pos())
			if !generated[p.PkgPath+"/"+filepath.Base(at.Filename)] {
				t.Errorf("%s: only tests use %s, or nothing does. Delete it, or move it to the tests.", at, o.Name())
			}
		}
	}
}

// uses holds what the code outside tests names.
type uses struct {
	named map[types.Object]bool
	// called has, by the name of a method, the interfaces through which that method may be called.
	called map[string][]*types.Interface
}

func usesIn(all []*packages.Package) uses {
	u := uses{named: make(map[types.Object]bool), called: make(map[string][]*types.Interface)}
	libraries := map[*types.Scope]bool{types.Universe: true}
	for _, p := range all {
		for _, o := range p.TypesInfo.Uses {
			if f, ok := o.(*types.Func); ok {
				o = f.Origin()
			}
			u.named[o] = true
		}
		for _, imported := range p.Types.Imports() {
			libraries[imported.Scope()] = !strings.HasPrefix(imported.Path(), module)
		}
	}
	for o := range u.named {
		if f, ok := o.(*types.Func); ok && f.Signature().Recv() != nil {
			u.mayCall(f.Signature().Recv().Type(), f.Name())
		}
	}
	// A library may call any method of its interfaces.
	for scope, isLibrary := range libraries {
		for _, name := range scope.Names() {
			if i, ok := scope.Lookup(name).Type().Underlying().(*types.Interface); ok && isLibrary {
				for method := range i.Methods() {
					u.mayCall(i, method.Name())
				}
			}
		}
	}
	return u
}

func (u uses) mayCall(receiver types.Type, method string) {
	if i, ok := receiver.Underlying().(*types.Interface); ok {
		u.called[method] = append(u.called[method], i)
	}
}

// needs reports whether the product needs a declaration. It judges only constants, types and the methods of exported types.
func (u uses) needs(o types.Object) bool {
	switch o := o.(type) {
	case *types.Const, *types.TypeName:
		return u.named[o] || o.Parent() != o.Pkg().Scope()
	case *types.Func:
		return u.named[o] || o.Signature().Recv() == nil || u.needsMethod(o)
	default:
		return true
	}
}

func (u uses) needsMethod(method *types.Func) bool {
	receiver := method.Signature().Recv().Type()
	if pointer, ok := receiver.(*types.Pointer); ok {
		receiver = pointer.Elem()
	}
	named, ok := receiver.(*types.Named)
	if !ok || !named.Obj().Exported() || slices.Contains(conventional, method.Name()) {
		return true
	}
	return slices.Contains(probes, named.Obj().Name()+"."+method.Name()) || slices.ContainsFunc(u.called[method.Name()], func(i *types.Interface) bool {
		return types.Implements(named, i) || types.Implements(types.NewPointer(named), i)
	})
}
