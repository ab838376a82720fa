package gateway

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"net/netip"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/punchclock/punchclock/node/internal/plumbing/yamltext"
	"github.com/punchclock/punchclock/node/internal/punchfile/terminal"
	"github.com/punchclock/punchclock/node/internal/zone"
	"github.com/punchclock/punchclock/node/punch"
)

// Config is every setting of `punchclock gateway` besides those of the service. Each is a flag, an environment variable
// and a key of the settings file.
type Config struct {
	Addr      string    `help:"Address (host:port) at which terminals reach the gateway." default:":8081"`
	Company   string    `help:"Company of the punches. The token must be of this company." required:""`
	Folder    string    `help:"Folder that keeps punches until they are recorded. It has a folder for each terminal." placeholder:"DIR" required:"" type:"path"`
	CertFile  string    `help:"PEM file with the gateway's certificate and its intermediates. Without it the gateway speaks plain HTTP: run it in the terminals' network then." type:"path"`
	KeyFile   string    `help:"PEM file with the key of --cert-file." type:"path"`
	Terminals Terminals `help:"The terminals, by serial number. Each has its time zone (zone), and either a secret or the addresses from which it connects (from). Write them in the settings file." placeholder:"YAML" required:""`
}

// Terminals are the settings of terminals by their serial numbers.
type Terminals map[string]Terminal

// Terminal says how a terminal is known and how its times are read.
type Terminal struct {
	// Zone is the time zone of the terminal's clock, such as Europe/Berlin.
	Zone string `yaml:"zone"`
	// Secret is a part of the path to which the terminal sends. A serial number is printed on the terminal and proves nothing.
	Secret string `yaml:"secret"`
	// From is the address or the network of a terminal whose menu takes no path.
	From string `yaml:"from"`
	// RepeatedHour says what a local time means that the zone has twice: first, second or refuse.
	RepeatedHour terminal.Repeated `yaml:"repeated-hour"`
	// Options replace options of the handshake, for firmware that needs others.
	Options map[string]string `yaml:"options"`
}

// UnmarshalText reads the value of the setting, which is YAML.
func (t *Terminals) UnmarshalText(text []byte) error {
	each, err := yamltext.Map[yaml.Node](text)
	if err != nil {
		return fmt.Errorf("must map each terminal's serial number to its settings: %w", err)
	}
	*t = make(Terminals, len(each))
	for _, serial := range slices.Sorted(maps.Keys(each)) {
		node := each[serial]
		alone, err := yaml.Marshal(&node)
		if err != nil {
			return fmt.Errorf("%s: %w", serial, err)
		}
		var one Terminal
		d := yaml.NewDecoder(bytes.NewReader(alone))
		d.KnownFields(true)
		if err := d.Decode(&one); err != nil {
			return fmt.Errorf("%s: %s", serial, strings.ReplaceAll(err.Error(), "\n", "")) // it has a line for each mistake
		}
		(*t)[serial] = one
	}
	return nil
}

// Validate names the first setting that is wrong.
func (cfg *Config) Validate() error {
	switch {
	case !punch.ValidCompany(cfg.Company):
		return fmt.Errorf("company: %s", punch.NameRule)
	case cfg.Folder == "":
		return errors.New("folder: is needed")
	case (cfg.CertFile == "") != (cfg.KeyFile == ""):
		return errors.New("cert-file and key-file: set both or none")
	case len(cfg.Terminals) == 0:
		return errors.New("terminals: at least one is needed")
	case len(cfg.Terminals) > maxTerminals:
		return fmt.Errorf("terminals: at most %d, are %d; run a second gateway", maxTerminals, len(cfg.Terminals))
	}
	for _, serial := range slices.Sorted(maps.Keys(cfg.Terminals)) {
		one := cfg.Terminals[serial]
		if err := one.validate(serial); err != nil {
			return fmt.Errorf("terminals: %s: %w", serial, err)
		}
	}
	return nil
}

// minSecret is short enough to type on a terminal, and long enough not to be guessed (36 to the power of 8 values).
const minSecret = 8

func (t *Terminal) validate(serial string) error {
	if _, err := terminal.EmployeeOf(serial, "1"); err != nil {
		return err
	}
	if t.Zone == "" {
		return errors.New("zone: is needed, such as Europe/Berlin; a terminal does not say which zone its clock has")
	}
	if _, err := zone.Load(t.Zone); err != nil {
		return fmt.Errorf("zone: %w", err)
	}
	if t.Secret == "" && t.From == "" {
		return errors.New("secret: is needed, or from for a terminal whose menu takes no path")
	}
	if t.Secret != "" && (len(t.Secret) < minSecret || !punch.ValidSource(t.Secret)) {
		return fmt.Errorf("secret: must have at least %d characters, and %s", minSecret, punch.NameRule)
	}
	if _, err := t.network(); err != nil {
		return err
	}
	if !slices.Contains([]terminal.Repeated{"", terminal.RepeatedRefuse, terminal.RepeatedFirst, terminal.RepeatedSecond}, t.RepeatedHour) {
		return fmt.Errorf("repeated-hour: must be refuse, first or second, is %q", t.RepeatedHour)
	}
	for key, value := range t.Options {
		if key == "" || strings.ContainsAny(key+value, "\r\n") {
			return fmt.Errorf("options: %q must have a name and no line end", key)
		}
	}
	return nil
}

// network returns the addresses from which the terminal may come. The zero Prefix means any.
func (t *Terminal) network() (netip.Prefix, error) {
	if t.From == "" {
		return netip.Prefix{}, nil
	}
	if addr, err := netip.ParseAddr(t.From); err == nil {
		return netip.PrefixFrom(addr, addr.BitLen()), nil
	}
	network, err := netip.ParsePrefix(t.From)
	if err != nil {
		return network, fmt.Errorf("from: must be an address or a network such as 10.1.2.0/24, is %q", t.From)
	}
	return network, nil
}
