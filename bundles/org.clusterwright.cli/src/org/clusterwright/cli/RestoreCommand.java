package org.clusterwright.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

import org.clusterwright.apply.backup.BackupFile;
import org.clusterwright.apply.backup.ClusterBackup;
import org.clusterwright.apply.state.Backup;
import org.clusterwright.apply.state.Design;

/** Makes blank nodes the cluster of a backup. */
final class RestoreCommand extends Verb {
	RestoreCommand() {
		super("restore", "build blank nodes from a backup, and keep the data on their disks");
	}

	@Override
	Syntax syntax() {
		return new Syntax("BACKUP [--passphrase-file F] [--packages DIR] [--yes] [--json]")
				.operand(Choices.FILE)
				.text("Shows the plan, asks you, and builds the cluster as apply does, with the backup's design, keys, "
						+ "secrets and history. All nodes must be newly installed, and have their old data disks. "
						+ "Nothing is formatted. After a failure, run it again. See docs/run/backup.md.")
				.with(Passphrase::addOption)
				.with(ApplyDialog::addBuildOptions)
				.option("--skip", "LIST", "neither check nor change these, as for apply")
				.option("--packages", "DIR", "take packages and images from this collected folder or unpacked bundle")
				.option("--unsealed", "DIR", "where the sealed files of the bundle in --packages are decrypted")
				.option(ChangeSession.SECRETS, "F", "values for secrets that have changed since the backup")
				.with(ApplyDialog::addExitCodes);
	}

	@Override
	int run(Invocation call) throws IOException {
		Path file = Path.of(ChangeSession.operand(call));
		if (!Files.isRegularFile(file) || file.toString().endsWith(".cluster")) {
			throw new IOException(file + " is not a backup of a cluster; name a file that backup has written");
		}
		Backup backup = BackupFile.read(file, Passphrase.forOpening(call, "Passphrase of the backup: "));
		Design design = ClusterBackup.designIn(backup, call.language());
		return ChangeSession.run(call, call.language(), Optional.of(design), "", session -> {
			session.changes().restore(backup);
			session.say("Restoring " + backup + ".");
			return new ApplyDialog(session).run(design, 0, Optional.empty());
		});
	}
}
