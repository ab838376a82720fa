package names

import (
	"strings"
	"sync"

	"golang.org/x/text/collate"
	"golang.org/x/text/language"
)

// HanFrom and HanUntil enclose the folded names that start with a common Chinese character.
const (
	HanFrom  = "\u4e00"
	HanUntil = "\ua000"
)

const (
	// privateUse starts a block of characters that have no case, and that nobody types into a search.
	privateUse = '\ue000'
	// maxPinyin is how many characters of a name sort by pinyin, which keeps the entries of an index short.
	maxPinyin = 16
)

// surnames maps characters that have another reading as a surname, such as 曾 (Zēng, otherwise céng), to a character with
// that reading. node/web/app/lib/order.ts has the same list.
var surnames = map[rune]rune{
	'曾': '增', '单': '善', '解': '泻', '仇': '球', '区': '鸥', '查': '渣', '朴': '瓢', '翟': '宅', '沈': '审', '缪': '妙',
}

// collators are pooled because one is not safe for concurrent use.
var collators = sync.Pool{New: func() any { return collate.New(language.Chinese, collate.Loose) }}

// SortKey returns a text whose bytes sort as a person's name should, and which ends with Fold(name), so that it can be
// searched too. Chinese names sort by pinyin, after the others. Keys are stored, so they must not change between releases.
func SortKey(name string) string { return sortKey(name, surnames) }

// TeamSortKey is SortKey for a name that does not start with a surname.
func TeamSortKey(name string) string { return sortKey(name, nil) }

func sortKey(name string, readings map[rune]rune) string {
	folded := Fold(name)
	if folded < HanFrom || folded >= HanUntil {
		return folded
	}
	spoken := []rune(folded)
	spoken = spoken[:min(len(spoken), maxPinyin)]
	if reading, ok := readings[spoken[0]]; ok {
		spoken[0] = reading
	}
	collator, _ := collators.Get().(*collate.Collator)
	defer collators.Put(collator)
	var key strings.Builder
	for _, b := range collator.KeyFromString(new(collate.Buffer), string(spoken)) {
		key.WriteRune(privateUse + rune(b))
	}
	return key.String() + folded
}
