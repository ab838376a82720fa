package names

import (
	"strings"
	"testing"
)

func TestChineseNamesSortByPinyin(t *testing.T) {
	sorted := strings.Fields("Émile Zoe Ирина 安琪 陈静 李 李娜 李娜娜 李伟 刘洋 缪兰 区明 朴哲 仇英 单雄 沈月 王芳 解缙 曾毅 查良 翟天 张伟 赵敏")
	for i, name := range sorted {
		if !strings.HasSuffix(SortKey(name), Fold(name)) {
			t.Errorf("the key of %s is %q, in which a search does not find the name", name, SortKey(name))
		}
		if i > 0 && SortKey(sorted[i-1]) >= SortKey(name) {
			t.Errorf("%s does not sort before %s", sorted[i-1], name)
		}
	}
	if TeamSortKey("单证部") >= TeamSortKey("人事部") {
		t.Error("the team 单证部 sorts as if it began with the surname Shàn")
	}
}

// New collation tables in golang.org/x/text would make cursors disagree with the stored keys.
func TestSortKeysDoNotChange(t *testing.T) {
	const want = "\ue096\ue097\ue058\ue096\ue077\ue0c1张伟"
	if got := SortKey("张伟"); got != want {
		t.Errorf("the key is %+q, want %+q", got, want)
	}
}
