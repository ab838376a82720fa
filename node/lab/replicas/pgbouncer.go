package replicas

import (
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
)

// Pooler starts PgBouncer in front of the server and returns it for URL. Everything but settings has PgBouncer's default.
// Without PgBouncer the test is skipped.
func (s *Server) Pooler(settings string) *Server {
	s.tb.Helper()
	program, err := exec.LookPath("pgbouncer")
	if err != nil {
		if program, err = exec.LookPath("/usr/sbin/pgbouncer"); err != nil {
			s.tb.Skip("no PgBouncer: run scripts/setup pgbouncer")
		}
	}
	dir := folder(s.tb)
	pooler := &Server{Addr: freeAddr(s.tb), tb: s.tb, data: filepath.Join(dir, "data")}
	host, port, _ := net.SplitHostPort(s.Addr)
	_, listen, _ := net.SplitHostPort(pooler.Addr)
	must(s.tb, os.WriteFile(filepath.Join(dir, "users"), []byte(`"postgres" ""`+"\n"+`"punchclock_node" ""`+"\n"), 0o644))
	must(s.tb, os.WriteFile(filepath.Join(dir, "pgbouncer.ini"), fmt.Appendf(nil, `[databases]
* = host=%s port=%s
[pgbouncer]
listen_addr = %[1]s
listen_port = %[3]s
unix_socket_dir =
auth_type = trust
auth_file = users
%s
`, host, port, listen, settings), 0o644))
	pooler.process, pooler.leash = leashed(s.tb, dir, "TERM", program, "pgbouncer.ini")
	s.tb.Cleanup(pooler.Crash)
	pooler.Await(`SELECT true`)
	return pooler
}
