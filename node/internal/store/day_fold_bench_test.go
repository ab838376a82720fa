package store

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// BenchmarkFolding folds one punch of each of 1,500 employees who have punched on five days before. It reports the CPU
// time of this process and of the database for each punch. So other processes on the machine hardly change the figures.
func BenchmarkFolding(b *testing.B) {
	const companies, employees, daysBefore = 3, 500, 5
	for _, server := range databases {
		b.Run(server.Engine, func(b *testing.B) {
			s := mustOpen(b, server, server.URL("us-east"))
			ctx, cancel := context.WithTimeout(context.Background(), 20*time.Minute)
			defer cancel()
			s.ctx = ctx
			names := make([]string, companies)
			for i := range names {
				names[i] = s.company("us-east")
			}
			// punches records one punch of each employee.
			punches := func(kind punch.Kind, at time.Time) (items []punch.Item, outcomes []punch.Outcome) {
				for _, company := range names {
					batch := make([]punch.Item, employees)
					for i := range batch {
						batch[i] = s.item(company, "us-east", fmt.Sprintf("e%d", i))
						batch[i].Punch.Kind, batch[i].Punch.At = kind, at
						if time.Since(at) > 20*time.Hour {
							batch[i].Punch.ID = punch.IDAt(at)
						}
					}
					o := s.Writer("us-east").Write(ctx, batch)
					wantCode(b, o[0], "")
					items, outcomes = append(items, batch...), append(outcomes, o...)
				}
				return items, outcomes
			}
			fold := func(items []punch.Item, outcomes []punch.Outcome) {
				deps := testDeps()
				f, err := fold.New(fold.DefaultConfig("bench", "us-east"), fold.Deps{
					Store: s.DB, View: func() *region.View { return &region.View{} }, Homes: func() []region.Name { return []region.Name{"us-east"} },
					Level: func() uint8 { return 0 }, Busy: func(region.Name) float64 { return 0 }, Log: deps.Log, Meter: deps.Meter, Tracer: deps.Tracer, Clock: time.Now,
				})
				if err != nil {
					b.Fatal(err)
				}
				f.Written(items, outcomes)
				if err := f.Close(ctx); err != nil {
					b.Fatal(err)
				}
			}
			now := time.Now()
			for d := daysBefore; d > 0; d-- {
				punches(punch.In, now.Add(-time.Duration(d)*24*time.Hour-8*time.Hour))
				fold(punches(punch.Out, now.Add(-time.Duration(d)*24*time.Hour)))
			}
			s.exec("ANALYZE punches")
			s.exec("ANALYZE days")
			var own, database time.Duration
			b.ResetTimer()
			for i := range b.N {
				items, outcomes := punches(punch.In, now.Add(time.Duration(i-b.N)*time.Minute))
				before, databaseBefore := ownCPU(b), databaseCPU(b, server.Hosts()[0].PID)
				fold(items, outcomes)
				own, database = own+ownCPU(b)-before, database+databaseCPU(b, server.Hosts()[0].PID)-databaseBefore
			}
			per := float64(b.N * companies * employees)
			b.ReportMetric(float64(own.Microseconds())/per, "own-µs/punch")
			b.ReportMetric(float64(database.Microseconds())/per, "database-µs/punch")
		})
	}
}

func ownCPU(b *testing.B) time.Duration {
	b.Helper()
	var u syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &u); err != nil {
		b.Fatal(err)
	}
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}

// databaseCPU adds up the CPU time of a process and its children, which PostgreSQL has for each connection.
func databaseCPU(b *testing.B, pid int) (total time.Duration) {
	b.Helper()
	entries, err := os.ReadDir("/proc")
	if err != nil {
		b.Fatal(err)
	}
	for _, e := range entries {
		text, err := os.ReadFile("/proc/" + e.Name() + "/stat")
		if err != nil {
			continue
		}
		// proc(5): behind the name in parentheses, ppid is the second field, and utime, stime, cutime and cstime are the fields
		// 12 to 15, in ticks of 10 ms.
		fields := strings.Fields(string(text[bytes.LastIndexByte(text, ')')+1:]))
		if e.Name() != fmt.Sprint(pid) && fields[1] != fmt.Sprint(pid) {
			continue
		}
		for _, field := range fields[11:15] {
			ticks, err := strconv.Atoi(field)
			if err != nil {
				b.Fatal(err)
			}
			total += time.Duration(ticks) * 10 * time.Millisecond
		}
	}
	return total
}
