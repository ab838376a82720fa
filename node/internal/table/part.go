package table

// RowsPerPart is the size of the parts that Options.Part counts. It equals the number of PINs that one request may set.
const RowsPerPart = 100
