// Package bank keeps each person's account of overtime that has become time off. It does no I/O, and node/attendance decides
// what a day banks.
//
// The account is a list of amounts, each with the date and the rate of its work. Time off and payouts use the oldest amount
// first. What is left of an amount when it expires, or when its owner leaves, is paid out.
//
// Nearly all of this is derived when it is read, from the days as they are now. So a late correction simply makes its amount
// smaller or larger. Two things are records, because they must never change. One is what a closed run has paid out. A payout that
// would fall on a closed date and is not in that record moves to the next open date. The other is [Settled]: the hours that had been
// used when their day changed, which are then not paid again. If a correction takes such hours away altogether, the account has a
// debt. A debt is shown, and hours that are banked later repay it, but it never reaches an export.
//
// An account starts from a [State]. Retention stores one before it deletes days, and readers keep a [Subtotal] as a cache.
package bank
