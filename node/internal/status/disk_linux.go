package status

import "syscall"

// diskSpace returns the bytes that are free and used on the file system of a folder. Like df, it leaves out the blocks
// that only root may use.
func diskSpace(folder string) (free, used float64, known bool) {
	var fs syscall.Statfs_t
	if syscall.Statfs(folder, &fs) != nil || fs.Blocks == 0 {
		return 0, 0, false
	}
	return float64(fs.Bavail) * float64(fs.Bsize), float64(fs.Blocks-fs.Bfree) * float64(fs.Bsize), true
}
