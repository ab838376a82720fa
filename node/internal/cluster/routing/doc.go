// Package routing decides which nodes should do a company's work; region.Router then chooses the route of each punch. The
// work goes to the nodes near the company's data, unless an evacuation has moved a share of the companies away from those
// nodes. On CockroachDB the near nodes are those of the home region. PostgreSQL has one writable server for all homes, so
// each node gossips its round-trip time to that server, and the regions with the shortest time do the work.
//
// The package sends and stores nothing. Its answers are hints, because any node can do any work.
package routing
