package visit

import "time"

// WorkerFreshFor is how long after a WorkerCheck the page sends no other. The Service Worker specification makes
// a browser bypass its HTTP cache once the last check that reached the network is older than this.
const WorkerFreshFor = 24 * time.Hour

// WorkerCheckShare is the share of morning visits that include a WorkerCheck, averaged over a working week.
//
// The page is checked on the first visit that comes more than WorkerFreshFor after the last check.
// Take a phone that opens the page on the morning and the evening of five days, at
// times that vary independently from day to day. After a check in the morning, the next is on the next morning if the
// phone comes later than before, and otherwise on that day's evening. After a check in the evening, the next is on the
// next evening if the phone comes later, and otherwise on the morning after that. All orders of the times are equally
// likely, which gives these chances of a check in the morning:
//
//	Monday  Tuesday  Wednesday  Thursday  Friday
//	1       1/2      1/6        7/24      7/15
//
// Their mean is a best case, because it assumes that the phone keeps its HTTP cache and that no new version is deployed.
// After a day off every phone checks, so the busiest morning of a week has the share 1.
const WorkerCheckShare = 0.485
