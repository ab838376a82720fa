version: "2"

# contextcheck and fatcontext are off. Work that outlives its caller, such as a flush, runs under a detached context, and
# these two linters report each such place.
linters:
  default: none
  enable:
    # Mistakes.
    - asasalint
    - bidichk
    - bodyclose
    - copyloopvar
    - durationcheck
    - errcheck
    - errorlint
    - gosec
    - govet
    - ineffassign
    - nilerr
    - nilnesserr
    - noctx
    - reassign
    - rowserrcheck
    - spancheck
    - sqlclosecheck
    - staticcheck
    - unused
    # Needless code, or code with a better modern form.
    - intrange
    - mirror
    - modernize
    - nakedret
    - unconvert
    - unparam
    - usestdlibvars
    - usetesting
    - wastedassign
    # Code that is hard to read.
    - funlen
    - gocognit
    - misspell
    - nestif
    - revive
    - sloglint
    # Rules of this project.
    - depguard
    - gochecknoinits
    - godox
    - nolintlint

  settings:
    depguard:
      rules:
        logging:
          files:
            - "!**/region/gossip/**" # memberlist takes no other logger
            - "!**/rehome/testserver_test.go" # it silences the logger that cockroach-go's test server uses
          deny:
            - pkg: log$
              desc: use log/slog with the logger that is handed in
        json:
          files:
            - "!$test"
            - "!**/docs/integrating/**" # integrators copy these programs
            - "!**/lab/**"
            - "!**/scripts/**"
            - "!**/apitest/requests.go"
            - "!**/monitoringtest/**"
            # The admin API, the console's stream, stored drills and --json keep the forms of encoding/json.
            - "!**/adminapi/adminapi.go"
            - "!**/adminapi/client.go"
            - "!**/console/console.go"
            - "!**/status/console.go"
            - "!**/cmd/punchclock/print_json.go"
            - "!**/cmd/punchclock/region_practice.go"
            - "!**/cmd/punchclock/top.go"
            # These read what others have written, and must accept duplicate names and names in any case.
            - "!**/auth/keys.go"
            - "!**/provider/exchange.go"
            - "!**/cmd/punchclock/degrade.go"
            # The types of the WebAuthn library are tagged for encoding/json, and passkeys are stored in that form.
            - "!**/signin/passkey.go"
          deny:
            - pkg: encoding/json$
              desc: use encoding/json/v2
        everywhere:
          deny:
            - pkg: math/rand$
              desc: use math/rand/v2, or crypto/rand for secrets
            - pkg: github.com/pkg/errors
              desc: use errors and %w
            - pkg: github.com/stretchr/testify
              desc: a failure must name what was sent, what came back and what was expected
            - pkg: golang.org/x/exp
              desc: use the standard library
    errcheck:
      check-type-assertions: false # a panic reports it as well
      exclude-functions:
        # Output for people, who see that it is missing.
        - fmt.Fprint
        - fmt.Fprintf
        - fmt.Fprintln
    funlen:
      # Lines are not counted, because that would reward joining them.
      lines: -1
      statements: 50
    gocognit:
      # The default is 30. Below 20 it reports tables and switches.
      min-complexity: 30
    gosec:
      excludes:
        - G104 # errcheck does this
        - G115 # it cannot see that the converted numbers are bounded
        - G204 # the lab and its tests start processes; no argument comes from a caller
        - G301 # an unprivileged database shares these folders and files
        - G302
        - G304 # the operator names the files
        - G306
        - G702 # like G204
        - G404 # math/rand/v2 chooses nodes and jitters; tokens use crypto/rand
    govet:
      enable-all: true
      disable:
        - fieldalignment # fields stand in the order of their meaning
        - shadow # err in an inner scope is idiomatic
    nolintlint:
      require-explanation: true
      require-specific: true
    revive:
      enable-all-rules: false
      rules:
        - name: blank-imports
        - name: constant-logical-expr
        - name: context-as-argument
        - name: context-keys-type
        - name: datarace
        - name: defer
          arguments:
            - [recover, return, immediate-recover]
        - name: dot-imports
        - name: duplicated-imports
        - name: early-return
        - name: empty-block
        - name: error-naming
        - name: error-return
        - name: error-strings
        - name: errorf
        - name: exported
          arguments:
            - disableStutteringCheck
        - name: identical-branches
        - name: increment-decrement
        - name: indent-error-flow
        - name: package-comments
        - name: range
        - name: receiver-naming
        - name: redefines-builtin-id
        - name: string-of-int
        - name: superfluous-else
        - name: time-naming
        - name: unconditional-recursion
        - name: unexported-return
        - name: unnecessary-stmt
        - name: unreachable-code
        - name: unused-parameter
        - name: use-any
        - name: var-declaration
        - name: var-naming
        - name: waitgroup-by-value
    sloglint:
      no-global: all
    staticcheck:
      checks:
        - all
        - -ST1000 # package comments: revive and conventions_test.go
        - -ST1003 # names: revive
        - -QF* # other forms of the same code
    usetesting:
      os-temp-dir: true
      os-mkdir-temp: false # data of a failed cluster must stay
      context-background: false # a clean-up needs a context that has not ended

  exclusions:
    generated: strict
    rules:
      # Opening a listener takes no time that a context could cut short.
      - linters: [noctx]
        text: net\.Listen
      # The lab removes folders of regions that its user names on its own socket, and asks the nodes that it has started.
      - path: ^node/lab/
        linters: [gosec]
        text: G70[34]
      - path: _test\.go
        linters:
          - bodyclose
          - errorlint
          - funlen
          - gocognit
          - gosec
          - nestif
          - noctx
          - spancheck
          - unparam
      - path: _test\.go
        linters: [revive]
        text: unused-parameter|empty-block

formatters:
  enable:
    - gofmt
    - goimports

issues:
  max-issues-per-linter: 0
  max-same-issues: 0

run:
  timeout: 30m # three minutes on two idle processors; on busy ones it took more than ten
