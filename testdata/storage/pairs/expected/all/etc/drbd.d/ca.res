# DRBD resource ca
resource ca {
	# The block device that applications use.
	device          /dev/drbd1;

	# The metadata is stored at the end of the backing disk (about 32 MB per TB).
	meta-disk       internal;

	# One section per host, named as in `uname -n`: its replication address, with a port unique to this resource,
	# and its backing disk.
	on c.example.org {
		address         10.0.0.99:7790;
		disk            /dev/sdb1;
	}
	on a.example.org {
		address         10.0.0.1:7790;
		disk            /dev/sdb2;
	}
}
