# DRBD resource ab
resource ab {
	# The block device that applications use.
	device          /dev/drbd0;

	# The metadata is stored at the end of the backing disk (about 32 MB per TB).
	meta-disk       internal;

	# One section per host, named as in `uname -n`: its replication address, with a port unique to this resource,
	# and its backing disk.
	on a.example.org {
		address         10.0.0.1:7800;
		disk            /dev/sdb1;
	}
	on b.example.org {
		address         10.0.0.2:7800;
		disk            /dev/sdb1;
	}
}
