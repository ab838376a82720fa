package bench

// workerChecks are the shares of visits, from 0 to 1, in which a browser checks the page's service worker. They depend on how
// a release serves and registers the worker, and package visit describes the request.
var workerChecks = struct{ current, previous float64 }{current: 1, previous: 1}

// workerChecks returns that share for the site's executable.
func (t *site) workerChecks() float64 {
	if t.cmd.Previous != "" && t.cmd.Binary == t.cmd.Previous {
		return workerChecks.previous
	}
	return workerChecks.current
}
