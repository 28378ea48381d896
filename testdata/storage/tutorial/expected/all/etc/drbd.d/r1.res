# This is the resource used for VMs that will normally run on an-node01.
resource r1 {
	# The block device that applications use.
	device          /dev/drbd1;

	# The metadata is stored at the end of the backing disk (about 32 MB per TB).
	meta-disk       internal;

	# One section per host, named as in `uname -n`: its replication address, with a port unique to this resource,
	# and its backing disk.
	on an-node01.alteeve.com {
		address         10.10.0.1:7790;
		disk            /dev/sda6;
	}
	on an-node02.alteeve.com {
		address         10.10.0.2:7790;
		disk            /dev/sda6;
	}
}
