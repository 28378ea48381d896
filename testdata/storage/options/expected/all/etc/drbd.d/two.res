# DRBD resource two
resource two {
	# The block device that applications use.
	device          /dev/drbd_two minor 7;

	syncer {
		after           one;
	}

	# One section per host, named as in `uname -n`: its replication address, with a port unique to this resource,
	# and its backing disk.
	on a {
		address         10.0.0.1:7790;
		disk            /dev/vg/two;
		meta-disk       /dev/vg/meta[0];
	}
	on b {
		address         10.0.0.2:7790;
		disk            /dev/vg/two;
		meta-disk       /dev/vg/meta[1];
	}
}
