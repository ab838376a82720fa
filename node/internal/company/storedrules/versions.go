package storedrules

const (
	// CurrentVersion is the version with which this release stores documents, and the highest that it reads. A row without a
	// version, or with a lower one, comes from an earlier release.
	CurrentVersion = 5

	// PreviousRelease is the only release that runs beside this one, and so the only target of a rollback.
	PreviousRelease = "0.7"
	// PreviousVersion is the highest version that PreviousRelease understands.
	PreviousVersion = 5
)
