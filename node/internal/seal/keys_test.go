package seal

import "testing"

func TestANewKeyCountersignsOnlyATrustedHead(t *testing.T) {
	old, private := newKeys(t), NewKey()
	rotated, alone := must(ParseKeys(old.Public()[0]+"\n"+private)), must(ParseKeys(private))
	head := logOf(old, closing(cafe(1))).head
	for _, k := range []*Keys{old, alone} {
		if _, err := k.Open(rotated.Countersign("cafe", head)); err != nil {
			t.Errorf("with %s alone: %v", k.Public(), err)
		}
	}
	for name, signed := range map[string]string{
		"a stranger's head":      rotated.Countersign("cafe", logOf(newKeys(t), closing(cafe(1))).head),
		"another company's head": rotated.Countersign("bar", head),
		"an earlier head":        rotated.Countersign("cafe", Head{head.Size + 1, head.Checkpoint}),
	} {
		if _, err := alone.Open(signed); err == nil {
			t.Errorf("%s was signed", name)
		}
	}
}
