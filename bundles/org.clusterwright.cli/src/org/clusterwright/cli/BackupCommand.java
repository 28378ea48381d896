package org.clusterwright.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;

import org.clusterwright.apply.backup.BackupFile;
import org.clusterwright.apply.backup.ClusterBackup;
import org.clusterwright.apply.state.Backup;

import com.google.gson.Gson;
import com.google.gson.JsonObject;

/** Saves what a design cannot make again. */
final class BackupCommand extends Verb {
	BackupCommand() {
		super("backup", "save a cluster's keys, secrets, files and history in one sealed file");
	}

	@Override
	Syntax syntax() {
		return new Syntax("FILE [-o BACKUP] [--passphrase-file F] [--without LIST] [--json]")
				.operand(Choices.DESIGN)
				.text("Reads the design that was applied last, its secrets, the keys, your own files, the CIB and the "
						+ "history from the nodes. It changes nothing there, and saves none of the services' data. See "
						+ "docs/run/backup.md.")
				.option("-o", "BACKUP", "a file that does not exist yet (default: CLUSTER-DATE-TIME.tar.gpg)")
				.with(Passphrase::addOption)
				.repeatable(ChangeSession.WITHOUT, "LIST", "go on without these nodes")
				.option("--leave-files", "LIST", "leave out these of your own files or directories")
				.option(ChangeSession.SECRETS, "F", "values for the secrets that the nodes do not show")
				.flag("--json", "print the result as one JSON object")
				.text("Exit codes: 0 saved; 3 saved, but a restore would not bring all back; 1 refused; 2 usage or I/O "
						+ "error.")
				.with(ChangeSession::addLoginOptions);
	}

	@Override
	int run(Invocation call) throws IOException {
		return ChangeSession.runDespiteErrors(call, ChangeSession.operand(call), session -> {
			Path file = Path.of(call.value("-o").orElse(BackupFile.usualName(session.design().name(), Instant.now())));
			BackupFile.requireNew(file);
			String passphrase = Passphrase.forSealing(call, "New passphrase for the backup: ");
			ClusterBackup.Result result = session.changes().backup(session.design(), session.secrets());
			Backup backup = result.backup();
			BackupFile.write(backup, file, passphrase);
			result.gaps().forEach(call::warn);
			JsonObject json = session.json();
			json.addProperty("file", file.toString());
			json.add("warnings", new Gson().toJsonTree(result.gaps()));
			session.say("Keys, files and settings: " + (backup.paths().isEmpty() ? "none"
					: String.join(" ", backup.paths())));
			session.say("Saved " + file.toAbsolutePath() + ". Keep it and its passphrase away from the nodes. It holds "
					+ "none of the services' data.");
			return result.gaps().isEmpty() ? OK : CHANGES;
		});
	}
}
