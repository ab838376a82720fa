package routing

import (
	"fmt"
	"hash/crc32"
	"time"

	"github.com/punchclock/punchclock/region"
)

// PracticeScenario is the scenario of the drill that `region practice` reports. It counts no punches.
const PracticeScenario = "practice"

// InEvacuatedShare reports whether a company is among the given percentage of all companies. It hashes the company's id,
// so all nodes agree, and a larger share includes every smaller one.
func InEvacuatedShare(company string, share uint8) bool {
	return share > 0 && crc32.ChecksumIEEE([]byte(company))%100 < uint32(share)
}

// MayReplaceSwitch returns an error if the switch s would undo one that outranks it.
func MayReplaceSwitch(s, old region.Switch, now time.Time) error {
	if s.Practice && !old.Practice && (old.LevelAt(now) > 0 || old.ShareAt(now) > 0) {
		return fmt.Errorf("an operator has evacuated %s, and a practice does not change that", s.Region)
	}
	if s.Share > 0 && old.LevelAt(now) > 0 {
		return fmt.Errorf("%s is fully evacuated; restore it before you evacuate a share", s.Region)
	}
	return nil
}
