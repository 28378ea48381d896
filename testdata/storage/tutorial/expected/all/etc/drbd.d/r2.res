# This is the resource used for VMs that will normally run on an-node02.
resource r2 {
	# The block device that applications use.
	device          /dev/drbd2;

	# The metadata is stored at the end of the backing disk (about 32 MB per TB).
	meta-disk       internal;

	# One section per host, named as in `uname -n`: its replication address, with a port unique to this resource,
	# and its backing disk.
	on an-node01.alteeve.com {
		address         10.10.0.1:7791;
		disk            /dev/sda7;
	}
	on an-node02.alteeve.com {
		address         10.10.0.2:7791;
		disk            /dev/sda7;
	}
}
