/** Shared disks: the login to iSCSI targets, and fencing by SCSI reservations. */
package org.clusterwright.formats.san;
