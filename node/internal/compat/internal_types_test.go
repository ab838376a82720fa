package compat

import (
	"fmt"
	"go/importer"
	"go/token"
	"go/types"
	"io"
	"os"
	"strings"
	"testing"
)

// Some released functions take or return types of internal packages. A program cannot name such a type, but it can use the
// fields and methods of a value that it was given, and pass the value on. apidiff judges these types by their names, so
// it reports a harmless move to another package, and misses a removed field. The comparison in this file judges them by
// their contents instead. It walks through the released API of both trees side by side, and pairs each internal type with
// the type that stands in its place today.

// changesInternalType recognises the findings of apidiff that compareInternalTypes replaces. An unexported type that has
// moved to an internal package is among them, because a program could not name it before either.
func changesInternalType(finding string) bool {
	_, change, _ := strings.Cut(finding, ": changed from ")
	old, current, _ := strings.Cut(change, " to ")
	wasUnexported := token.IsIdentifier(old) && !token.IsExported(old) && types.Universe.Lookup(old) == nil
	return isInternal(old) || (wasUnexported && isInternal(current))
}

// beforeFixedContents is the one release whose internal types are not compared. Release 0.4 changed some of their methods,
// and no tree can have both signatures. Whatever 0.4 kept of these types is compared with 0.4.
const beforeFixedContents = "6b7eb94"

func compareInternalTypes(_ *testing.T, old, current tree) []string {
	if old.name == beforeFixedContents {
		return nil
	}
	c := newTypeComparison()
	for path, released := range old.types {
		if today := current.types[path]; today != nil && old.promises(path) {
			c.comparePackages(released, today)
		}
	}
	return c.findings
}

// readTypes returns the packages that other modules can import, by their paths within the module.
func (tr tree) readTypes(t *testing.T) map[string]*types.Package {
	compiled := make(map[string]string)
	listed := tr.mustRun(t, "go", "list", "-export", "-f", "{{if and .Export (ne .Name `main`)}}{{.ImportPath}} {{.Export}}{{end}}", "./...")
	for line := range strings.Lines(listed) {
		path, file, _ := strings.Cut(strings.TrimSpace(line), " ")
		compiled[path] = file
	}
	reader := importer.ForCompiler(token.NewFileSet(), "gc", func(path string) (io.ReadCloser, error) {
		return os.Open(compiled[path])
	})
	packages := make(map[string]*types.Package)
	for path := range compiled {
		if !strings.HasPrefix(path, module+"/") || isInternal(path) {
			continue
		}
		pkg, err := reader.Import(path)
		if err != nil {
			t.Fatalf("%s: %v", tr.name, err)
		}
		packages[strings.TrimPrefix(path, module+"/")] = pkg
	}
	return packages
}

func isInternal(text string) bool { return strings.Contains(text, module+"/node/internal/") }

type typeComparison struct {
	// successors has today's type for each type of the release that has been compared. A type can have only one,
	// because programs pass the result of one function to another.
	successors map[*types.TypeName]*types.TypeName
	findings   []string
}

func newTypeComparison() *typeComparison {
	return &typeComparison{successors: make(map[*types.TypeName]*types.TypeName)}
}

func (c *typeComparison) report(format string, args ...any) {
	c.findings = append(c.findings, strings.ReplaceAll(fmt.Sprintf(format, args...), module+"/", ""))
}

func (c *typeComparison) comparePackages(old, current *types.Package) {
	for _, name := range old.Scope().Names() {
		released := old.Scope().Lookup(name)
		today := current.Scope().Lookup(name)
		if !released.Exported() || today == nil {
			continue // apidiff reports what was removed
		}
		if !c.matches(released.Type(), today.Type()) && isInternal(released.Type().String()) {
			c.report("%s.%s: changed from %s to %s", old.Path(), name, released.Type(), today.Type())
		}
	}
}

// matches reports whether two types are the same apart from the names of internal and unexported types, whose contents
// it compares on the way.
func (c *typeComparison) matches(old, current types.Type) bool {
	current = types.Unalias(current)
	switch old := types.Unalias(old).(type) {
	case *types.Named:
		named, ok := current.(*types.Named)
		return ok && c.matchesNamed(old, named)
	case *types.Pointer:
		pointer, ok := current.(*types.Pointer)
		return ok && c.matches(old.Elem(), pointer.Elem())
	case *types.Slice:
		slice, ok := current.(*types.Slice)
		return ok && c.matches(old.Elem(), slice.Elem())
	case *types.Array:
		array, ok := current.(*types.Array)
		return ok && old.Len() == array.Len() && c.matches(old.Elem(), array.Elem())
	case *types.Map:
		other, ok := current.(*types.Map)
		return ok && c.matches(old.Key(), other.Key()) && c.matches(old.Elem(), other.Elem())
	case *types.Chan:
		channel, ok := current.(*types.Chan)
		return ok && old.Dir() == channel.Dir() && c.matches(old.Elem(), channel.Elem())
	case *types.Signature:
		function, ok := current.(*types.Signature)
		return ok && old.Variadic() == function.Variadic() &&
			c.matchesAll(old.Params(), function.Params()) && c.matchesAll(old.Results(), function.Results())
	default:
		// Basic types, and structs and interfaces without a name, must be written the same way.
		return old.String() == current.String()
	}
}

func (c *typeComparison) matchesAll(old, current *types.Tuple) bool {
	if old.Len() != current.Len() {
		return false
	}
	for i := range old.Len() {
		if !c.matches(old.At(i).Type(), current.At(i).Type()) {
			return false
		}
	}
	return true
}

func (c *typeComparison) matchesNamed(old, current *types.Named) bool {
	if old.TypeArgs().Len() != current.TypeArgs().Len() {
		return false
	}
	for i := range old.TypeArgs().Len() {
		if !c.matches(old.TypeArgs().At(i), current.TypeArgs().At(i)) {
			return false
		}
	}
	name := old.Obj()
	ours := name.Pkg() != nil && strings.HasPrefix(name.Pkg().Path(), module+"/")
	nameCounts := !ours || (name.Exported() && !isInternal(name.Pkg().Path()))
	if nameCounts && qualifiedName(name) != qualifiedName(current.Obj()) {
		return false
	}
	if !ours {
		return true
	}
	if successor, compared := c.successors[name]; compared {
		return successor == current.Obj()
	}
	c.successors[name] = current.Obj()
	c.compareContents(old.Origin(), current.Origin())
	return true
}

func qualifiedName(name *types.TypeName) string {
	if name.Pkg() == nil {
		return name.Name()
	}
	return name.Pkg().Path() + "." + name.Name()
}

// compareContents reports every loss in an internal type. In any other type it reports only the changes that involve
// internal types, because apidiff reports the rest.
func (c *typeComparison) compareContents(old, current *types.Named) {
	name := qualifiedName(old.Obj())
	internal := isInternal(name) || isInternal(qualifiedName(current.Obj()))
	released := members(old)
	today := members(current)
	for member, was := range released {
		is, exists := today[member]
		switch {
		case !exists && internal:
			c.report("%s.%s: removed", name, member)
		case exists && !c.matches(was, is) && (internal || isInternal(was.String())):
			c.report("%s.%s: changed from %s to %s", name, member, was, is)
		}
	}

	var kept bool
	switch underlying := old.Underlying().(type) {
	case *types.Struct:
		_, kept = current.Underlying().(*types.Struct)
		kept = kept && (types.Comparable(current) || !types.Comparable(old))
	case *types.Interface:
		// A program may have its own implementation, which lacks any new method.
		other, ok := current.Underlying().(*types.Interface)
		kept = ok && other.NumMethods() <= underlying.NumMethods()
	default:
		kept = c.matches(underlying, current.Underlying())
	}
	if !kept && internal {
		c.report("%s: changed from %s to %s", name, old.Underlying(), current.Underlying())
	}
}

// members returns the types of the exported fields and methods, including those of embedded types. A method that needs
// a pointer is listed with a star, and one that does not is listed both with and without it.
func members(named *types.Named) map[string]types.Type {
	found := make(map[string]types.Type)
	for prefix, receiver := range map[string]types.Type{"": named, "*": types.NewPointer(named)} {
		for method := range types.NewMethodSet(receiver).Methods() {
			if method.Obj().Exported() {
				found[prefix+method.Obj().Name()] = method.Type()
			}
		}
	}
	for _, name := range fieldNames(named) {
		if field, _, _ := types.LookupFieldOrMethod(named, true, nil, name); field != nil {
			found[name] = field.Type()
		}
	}
	return found
}

func fieldNames(t types.Type) (names []string) {
	if pointer, ok := t.(*types.Pointer); ok {
		t = pointer.Elem()
	}
	structure, ok := t.Underlying().(*types.Struct)
	if !ok {
		return nil
	}
	for field := range structure.Fields() {
		if field.Exported() {
			names = append(names, field.Name())
		}
		if field.Embedded() {
			names = append(names, fieldNames(field.Type())...)
		}
	}
	return names
}
