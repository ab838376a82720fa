// The fence, `company move` and `migrate-from`, as node/internal/store implements them, for one company and one punch. The statements
// treat every key alike, so one punch stands for all. model_test.go runs the searches. To read a counterexample:
//
//	spin -a homes.pml && cc -O1 -DSAFETY -o pan pan.c
//	export DEPLOYMENTS=2 REGIONS=2 OPERATORS=2 COMMANDS=2 LOSSES=0 WITHOUT=19
//	./pan; ./pan -r -S
//
// A step is a statement or a transaction. A transaction that begins by locking the company's row is one step. One that
// relies on a shared lock is two, so that others can run between its check and its commit.

// The guards. WITHOUT names one that the search leaves out.
#define INSERT_EPOCH     1  // insert.sql joins the epoch of the route
#define INSERT_LOCK      2  // and holds the fence FOR SHARE
#define INSERT_MOVING    3  // and leaves out a company that is moving
#define READ_BACK_OLD    4  // readback.sql looks at the old home too
#define FLIP_THIRD       5  // Flip refuses a third region during a move
#define FLIP_FENCE       6  // and a company without a fence
#define CARRY_CHECK      7  // Carry calls checkMove
#define CARRY_LOCK       8  // which holds the fence FOR SHARE
#define FINISH_CHECK     9  // Finish calls checkMove
#define FINISH_EMPTY     10 // and waits until the old home is empty
#define LEAVE_MOVING     11 // leave refuses a company that is moving
#define LEAVE_GONE       12 // or was handed over
#define LEAVE_COPY       13 // or is a copy
#define LEAVE_EPOCH      14 // and raises the epoch in each run
#define REOPEN_GONE      15 // Return refuses a company that was handed over
#define REOPEN_COPY      16 // or is a copy
#define DROP_EPOCH       17 // dropCopy spares the copy of a later run
#define EMPTY_EPOCH      18 // so does empty
#define PART_EPOCH       19 // and writePart
#define PART_LOCK        20 // which holds the copy FOR SHARE
#define HAND_OVER_EPOCH  21 // only the latest run hands over
#define OPEN_EPOCH       22 // and only its copy is opened
#define HAND_OVER        23 // without it, migrate-from is that of release 0.3
#define TWO_DATABASES    24 // leaveFor refuses a target that is the source

#define has(guard) (without != guard)
#define V03 (without == HAND_OVER)
#define AHEAD 2 // copyAhead

// The bounds come from the environment, so that one compiled verifier serves all searches.
byte without, deployments, regions, operators;
byte commands; // that operators may still start
byte losses;   // replies to commits that may still be lost, after which the transaction runs again

// A company's suspension_reason: none, adopting, arriving and handedOver.
mtype = { absent, serving, leaving, arriving, gone };
// The steps of migrate-from.
mtype = { read_old, read_new, leave, receive, empty_table, read_part, lock_copy, write_part, count_old, count_new, hand_over, open_copy };
// The steps of --give-up.
mtype = { check_new, reopen, drop_copy };
// The steps of company move, and of any command that raises the epoch, such as company limit.
mtype = { flip, check_move, carry, finish, raise_epoch };
// The steps of a punch that others can interrupt.
mtype = { commit, in_transit };

// Regions count from 1, and 0 is NULL.
typedef Database {
	mtype state = absent; byte home, from, epoch; // the row in companies
	byte fence, fence_from, fence_epoch;          // the row in homes, by its region
	byte company_shared, fence_shared;            // holders of FOR SHARE
	bit row[4]                                    // the punch, by region
};
Database db[3];
byte fences;   // rows in homes, in all deployments
bool recorded; // the punch has a receipt
bool again;    // and was inserted once more

#define rows(d) (db[d].row[1] + db[d].row[2] + db[d].row[3])
#define unlocked(d) (db[d].company_shared == 0 && db[d].fence_shared == 0)

inline pick(v, first, last) {
	if
	:: v = first
	:: first + 1 <= last -> v = first + 1
	:: first + 2 <= last -> v = first + 2
	fi
}

inline put_fence(d) { fences++; db[d].fence = db[d].home; db[d].fence_from = db[d].from; db[d].fence_epoch = db[d].epoch }

inline drop_fence(d) { fences = fences - (db[d].fence != 0); db[d].fence = 0; db[d].fence_from = 0; db[d].fence_epoch = 0 }

// A writer is an attempt of Writer.Write. Devices send the punch for ever, to any deployment and region, with the present
// epoch or a stale one. An insert and a read-back may come in any order, which includes the real one.
inline forget() { at = 0; d = 0; r = 0; e = 0 }

inline insert(moving) {
	if
	:: db[d].fence == r && (db[d].fence_epoch == e || !has(INSERT_EPOCH)) && (moving || !db[d].fence_from || !has(INSERT_MOVING)) ->
		printf("insert passes the fence of %d in region %d\n", d, r);
		db[d].fence_shared = db[d].fence_shared + has(INSERT_LOCK); e = 0; at = commit
	:: else -> forget()
	fi
}

proctype writer() {
	mtype at; byte d, r, e;
end:	do
	:: atomic { at == 0 ->
		pick(d, 0, deployments - 1); pick(r, 1, regions);
		if :: e = db[d].epoch :: e = 0 fi;
		if
		:: true -> insert(false)
		:: true -> // readback.sql
			if
			:: db[d].row[r] || db[d].fence == r && db[d].row[db[d].fence_from] && has(READ_BACK_OLD) -> recorded = true; forget()
			:: else ->
				if
				:: db[d].fence == r && db[d].fence_epoch == e && db[d].fence_from -> at = in_transit
				:: else -> forget()
				fi
			fi
		fi }
	:: atomic { at == in_transit -> insert(true) }
	:: atomic { at == commit ->
		if
		:: !db[d].row[r] -> printf("insert commits\n"); again = recorded; db[d].row[r] = 1; recorded = true
		:: skip // ON CONFLICT DO NOTHING, or a crash
		fi;
		db[d].fence_shared = db[d].fence_shared - has(INSERT_LOCK); forget() }
	od
}

// An operator runs any commands, between any two deployments. A move happens in the deployment s.
inline stop() { at = 0; s = 0; t = 0; home = 0; from = 0; epoch = 0; n = 0 }

inline next(step) { printm(at); printf(" by operator %d: old %d, new %d, home %d\n", _pid, s, t, home); at = step }

inline committed(step) { if :: next(step) :: losses > 0 -> losses--; next(at) fi }

// openFence writes no moving_from.
inline open_fence(d) { db[d].state = serving; db[d].epoch++; put_fence(d); db[d].fence_from = 0 }

inline drop(left_behind) {
	if
	:: (db[t].state == arriving || db[t].state == leaving || left_behind && db[t].state == gone) &&
	   (db[t].epoch <= epoch + AHEAD || !has(DROP_EPOCH) || V03) ->
		db[t].state = absent; db[t].home = 0; db[t].from = 0; db[t].epoch = 0
	:: else
	fi
}

#define moving_still (db[s].fence == home && db[s].fence_epoch == epoch && db[s].fence_from == from)
#define locks_copy (has(PART_LOCK) && !V03)
#define our_copy (db[t].state == arriving && db[t].epoch == epoch + AHEAD)

proctype operator() {
	mtype at; byte s, t, home, from, epoch, n;
end:	do
	:: atomic { at == 0 && commands > 0 ->
		commands--; pick(s, 0, deployments - 1);
		if
		:: regions > 1 -> pick(home, 1, regions); at = flip
		:: at = raise_epoch
		:: deployments > 1 ->
			pick(t, has(TWO_DATABASES), deployments - 1); t = (s + t) % deployments;
			if :: pick(home, 1, regions); at = read_old :: at = check_new fi
		fi }
	:: atomic { at != 0 -> // a crash, or any error; the database rolls back
		db[s].fence_shared = db[s].fence_shared - (at == carry && has(CARRY_LOCK));
		db[t].company_shared = db[t].company_shared - (at == write_part && locks_copy);
		stop() }

	:: atomic { at == raise_epoch && unlocked(s) && db[s].fence && !db[s].from -> db[s].epoch++; db[s].fence_epoch++; next(0); stop() }

	// company move. A step whose condition is false refuses, which is the same as a crash before it.
	:: atomic { at == flip && db[s].state != absent && db[s].home == home && db[s].from ->
		from = db[s].from; epoch = db[s].epoch; next(check_move) }
	:: atomic { at == flip && unlocked(s) && db[s].state != absent && db[s].home != home &&
	            (!db[s].from || db[s].from == home || !has(FLIP_THIRD)) &&
	            (db[s].fence == db[s].home && db[s].fence_epoch == db[s].epoch || !has(FLIP_FENCE)) ->
		drop_fence(s); from = db[s].home; db[s].from = from; db[s].home = home; db[s].epoch++; epoch = db[s].epoch; put_fence(s);
		committed(check_move) }
	:: atomic { at == check_move && (moving_still || !has(CARRY_CHECK)) ->
		db[s].fence_shared = db[s].fence_shared + has(CARRY_LOCK); next(carry) }
	:: atomic { at == carry ->
		db[s].row[home] = db[s].row[home] | db[s].row[from]; db[s].row[from] = 0;
		db[s].fence_shared = db[s].fence_shared - has(CARRY_LOCK);
		if :: next(check_move) :: next(finish) fi }
	// Carry may have skipped rows that another mover had locked, so Finish may come at any time.
	:: atomic { at == check_move -> at = finish }
	:: atomic { at == finish && unlocked(s) && (moving_still || !has(FINISH_CHECK) && db[s].fence == home) ->
		if
		:: db[s].row[from] && has(FINISH_EMPTY) -> next(check_move)
		:: else -> db[s].from = 0; db[s].fence_from = 0; next(0); stop()
		fi }

	// migrate-from
	:: atomic { at == read_old && db[s].state != absent -> epoch = (db[s].state == gone -> db[s].epoch : 0); next(read_new) }
	:: atomic { at == read_new && !db[t].fence -> if :: epoch -> home = 0; next(open_copy) :: else -> next(leave) fi }
	:: atomic { at == leave && unlocked(s) && (!db[s].from || !has(LEAVE_MOVING)) &&
	            (db[s].state == serving || db[s].state == leaving ||
	             db[s].state == gone && !has(LEAVE_GONE) || db[s].state == arriving && !has(LEAVE_COPY)) ->
		db[s].epoch = db[s].epoch + (db[s].state == serving || has(LEAVE_EPOCH) && !V03);
		drop_fence(s); db[s].state = leaving; epoch = db[s].epoch; committed(receive) }
	:: atomic { at == receive && unlocked(t) ->
		drop(true);
		if
		:: db[t].state == absent -> db[t].state = arriving; db[t].home = home; db[t].epoch = epoch + AHEAD; committed(empty_table)
		:: else -> stop() // the primary key
		fi }
	:: atomic { at == empty_table ->
		if
		:: (V03 -> !db[t].fence : our_copy || !has(EMPTY_EPOCH)) -> db[t].row[1] = 0; db[t].row[2] = 0; db[t].row[3] = 0
		:: else
		fi;
		next(read_part) }
	:: atomic { at == read_part -> if :: rows(s) -> next(lock_copy) :: else -> next(count_old) fi }
	:: atomic { at == lock_copy && (our_copy || !has(PART_EPOCH) || V03) ->
		db[t].company_shared = db[t].company_shared + locks_copy; next(write_part) }
	:: atomic { at == write_part && !db[t].row[home] ->
		db[t].row[home] = 1; db[t].company_shared = db[t].company_shared - locks_copy; next(count_old) }
	:: atomic { at == count_old -> home = 0; n = rows(s); next(count_new) }
	:: atomic { at == count_new && rows(t) == n -> n = 0; next((V03 -> open_copy : hand_over)) }
	:: atomic { at == hand_over && unlocked(s) && db[s].state != absent && (db[s].epoch == epoch || !has(HAND_OVER_EPOCH)) ->
		db[s].state = gone; committed(open_copy) }
	:: atomic { at == open_copy && unlocked(t) && db[t].state == arriving && (our_copy || !has(OPEN_EPOCH) || V03) ->
		open_fence(t); next(0); stop() }

	// migrate-from --give-up. Release 0.3 dropped the copy first.
	:: atomic { at == check_new && !db[t].fence -> next((V03 -> drop_copy : reopen)) }
	:: atomic { at == reopen && unlocked(s) && db[s].state != absent &&
	            (db[s].state != gone || !has(REOPEN_GONE)) && (db[s].state != arriving || !has(REOPEN_COPY)) ->
		epoch = db[s].epoch;
		if :: db[s].state != serving -> open_fence(s) :: else fi;
		if :: V03 -> next(0); stop() :: else -> committed(drop_copy) fi }
	:: atomic { at == drop_copy && unlocked(t) && !(V03 && db[t].state == leaving) ->
		drop(false);
		if :: V03 -> next(reopen) :: else -> next(0); stop() fi }
	od
}

// While no deployment is open, --give-up or another run must be able to open one, and that one must have the punch.
#define handed_to(d, s) (db[s].state == gone && db[s].epoch + AHEAD == db[d].epoch)
#define can_open(d) (db[d].state == leaving || db[d].state == arriving && (handed_to(d, 0) || handed_to(d, 1) || handed_to(d, 2)))
#define keeps(d) (db[d].fence -> db[d].row[db[d].fence] || db[d].row[db[d].fence_from] : fences || !can_open(d) || rows(d))
#define doubles(d) (db[d].fence && rows(d) > 1)

init {
	bool one_home, one_row, acknowledged_is_kept, can_finish; // always false: a failed assertion prints its name
	atomic {
		c_code {
			now.without = atoi(getenv("WITHOUT")); now.deployments = atoi(getenv("DEPLOYMENTS")); now.regions = atoi(getenv("REGIONS"));
			now.operators = atoi(getenv("OPERATORS")); now.commands = atoi(getenv("COMMANDS")); now.losses = atoi(getenv("LOSSES"));
		};
		db[0].state = serving; db[0].home = 1; db[0].epoch = 1; put_fence(0);
		do :: operators > 0 -> operators--; run operator() :: else -> break od;
		run writer(); run writer()
	};
end:	if
	:: atomic { fences > 1 -> assert(one_home) }
	:: atomic { again || doubles(0) || doubles(1) || doubles(2) -> assert(one_row) } // invariant 2
	:: atomic { recorded && !(keeps(0) && keeps(1) && keeps(2)) -> assert(acknowledged_is_kept) } // invariant 1
	:: atomic { !fences && !can_open(0) && !can_open(1) && !can_open(2) -> assert(can_finish) }
	fi
}
