package roster

import (
	"crypto/rand"
	"crypto/subtle"
	"encoding/base64"
	"fmt"
	"strings"

	"golang.org/x/crypto/argon2"

	"github.com/punchclock/punchclock/node/punch"
)

// These are the lowest cost parameters that OWASP recommends for argon2id. Checking a PIN takes about 30 ms, so someone
// who steals the database needs hours instead of seconds to find a company's PINs. A PIN has so few digits that a higher
// cost would not protect it, and would only slow down the import of a large company.
const (
	pinTime    = 2
	pinMemory  = 19 << 10 // KiB
	pinThreads = 1
	pinSalt    = 16
	pinKey     = 32
)

var pinEncoding = base64.RawStdEncoding

// ValidatePIN rejects a PIN that cannot be entered on a terminal's keypad.
func ValidatePIN(pin string) error {
	if len(pin) < 4 || len(pin) > 12 || strings.Trim(pin, "0123456789") != "" {
		return punch.InvalidField("pin", "must be 4 to 12 digits")
	}
	return nil
}

// HashPIN returns the argon2id hash of a PIN in its usual text form.
func HashPIN(pin string) (string, error) {
	if err := ValidatePIN(pin); err != nil {
		return "", err
	}
	salt := make([]byte, pinSalt)
	_, _ = rand.Read(salt) // it never fails: see its documentation
	key := argon2.IDKey([]byte(pin), salt, pinTime, pinMemory, pinThreads, pinKey)
	return fmt.Sprintf("$argon2id$v=%d$m=%d,t=%d,p=%d$%s$%s", argon2.Version, pinMemory, pinTime, pinThreads,
		pinEncoding.EncodeToString(salt), pinEncoding.EncodeToString(key)), nil
}

// CheckPIN reports whether a PIN matches the hash. The hash may have been made with other cost parameters than this
// release uses.
func CheckPIN(hash, pin string) bool {
	var version, memory, passes, threads int
	parts := strings.Split(hash, "$")
	if len(parts) != 6 || parts[1] != "argon2id" {
		return false
	}
	if _, err := fmt.Sscanf(parts[2], "v=%d", &version); err != nil || version != argon2.Version {
		return false
	}
	if _, err := fmt.Sscanf(parts[3], "m=%d,t=%d,p=%d", &memory, &passes, &threads); err != nil {
		return false
	}
	salt, err := pinEncoding.DecodeString(parts[4])
	key, err2 := pinEncoding.DecodeString(parts[5])
	// A hash with parameters outside these bounds was not made by Punchclock, and checking it could exhaust the memory.
	if err != nil || err2 != nil || len(key) < 16 || memory < 8 || memory > 1<<20 || passes < 1 || passes > 16 || threads < 1 || threads > 16 {
		return false
	}
	got := argon2.IDKey([]byte(pin), salt, uint32(passes), uint32(memory), uint8(threads), uint32(len(key)))
	return subtle.ConstantTimeCompare(got, key) == 1
}
