# DRBD resource bc
resource bc {
	# The block device that applications use.
	device          /dev/drbd5;

	# The metadata is stored at the end of the backing disk (about 32 MB per TB).
	meta-disk       internal;

	# One section per host, named as in `uname -n`: its replication address, with a port unique to this resource,
	# and its backing disk.
	on b.example.org {
		address         10.0.0.2:7801;
		disk            /dev/sdb2;
	}
	on c.example.org {
		address         10.0.0.33:7801;
		disk            /dev/sdb2;
	}
}
