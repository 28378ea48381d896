package org.clusterwright.cli;

import java.io.Console;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.apply.offline.ChangeProcedure;
import org.clusterwright.core.bundle.BundleFormat;
import org.clusterwright.core.bundle.BundleSigner;
import org.clusterwright.core.bundle.export.BundleExport;
import org.clusterwright.core.bundle.export.BundleRequest;
import org.clusterwright.core.bundle.export.BundleTime;
import org.clusterwright.core.bundle.export.EarlierExport;
import org.clusterwright.core.bundle.export.SecretSeal;
import org.clusterwright.core.bundle.export.SiteFolder;
import org.clusterwright.core.bundle.packing.BundledChange;
import org.clusterwright.core.bundle.packing.PackingFiles;
import org.clusterwright.core.bundle.packing.Shipment;
import org.clusterwright.core.files.IoMessages;
import org.clusterwright.core.output.compare.WrittenPlace;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.write.SecretFile;
import org.clusterwright.core.output.write.SecretInsertion;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.core.runtime.NullProgressMonitor;

/** Writes the bundles that install a design at a site without Internet. */
final class Export extends Verb {
	private static final String NODE = "--node";
	private static final String FORMAT = "--format";
	private static final String PACKAGES = "--packages";
	private static final String SECRETS = "--secrets";
	private static final String PASSPHRASE = "--passphrase-file";
	private static final String WITH_SECRETS = "--with-secrets";
	private static final String SIGN = "--sign";
	private static final String SIGN_PASSPHRASE = "--sign-passphrase-file";
	private static final String NO_PROGRAM = "--no-program";
	private static final String JSON = "--json";

	Export() {
		super("export", "create an offline installation bundle for each node");
	}

	@Override
	Syntax syntax() {
		return new Syntax("FILE -o DIR [--node N]... [--format tar.gz|dir|rpm] [--packages DIR] [--with-secrets "
				+ "--secrets FILE] [--sign KEY] [--since OLD] [--no-program] [--managed-only] [--json]")
				.operand(Choices.DESIGN)
				.text("Writes DIR/NODE.tar.gz for each node and DIR/CLUSTER.tar.gz with all of them: files, patches, "
						+ "step scripts, install.sh, verify.sh, rollback.sh, runbook, test plan, diagrams, the "
						+ "design and checksums. Either all bundles are written or none. Only an earlier, unedited "
						+ "export of the same cluster is ever replaced. Bundles are reproducible; SOURCE_DATE_EPOCH "
						+ "sets their timestamps.")
				.text("For Pacemaker, DIR/CLUSTER-site has the command line for the nodes, all sealed secrets, and a "
						+ "next.sh that starts from the medium.")
				.text("Prints the SHA-256 of each archive in sha256sum format. See docs/run/offline.md.")
				.option("-o", "DIR", "output directory; created if necessary")
				.repeatable("--node", "N", "export only this node; can be repeated")
				.option("--format", "tar.gz|dir|rpm", "tar.gz (default), dir for plain directories, rpm for packages "
						+ "that only unpack to /usr/share/clusterwright")
				.option("--packages", "DIR", "add the packages, images and files in DIR, as collect leaves them, and "
						+ "show the packing list")
				.flag("--with-secrets", "include secret values, and encrypt them and all files with keys or passwords "
						+ "for gpg -d")
				.option("--secrets", "FILE", "read the values from NAME=VALUE lines, as for generate")
				.option("--passphrase-file", "FILE", "read the passphrase from the first line of FILE (owned by you, "
						+ "mode 0600) instead of prompting")
				.option("--sign", "KEY", "sign the bundles with an RSA key from gpg --export-secret-keys --armor "
						+ "(owned by you, mode 0600)")
				.option("--sign-passphrase-file", "FILE", "like --passphrase-file, for the signing key")
				.option("--since", "OLD", "add change.html and change.md: the steps from the design OLD to this one, "
						+ "and back")
				.flag(NO_PROGRAM, "leave out the command line, because the site has it")
				.flag("--managed-only", "leave out what the design only describes; this is the default")
				.flag("--json", "print problems, written archives and warnings as one JSON object");
	}

	@Override
	int run(Invocation call) throws UsageException, IOException {
		Streams streams = call.streams();
		Arguments arguments = call.arguments();
		if (arguments.operands().size() != 1) {
			throw new UsageException("specify one file");
		}
		Path directory = arguments.directory();
		String word = arguments.value(FORMAT).orElse(BundleFormat.TAR_GZ.word());
		BundleFormat format = BundleFormat.of(word).orElseThrow(() -> new UsageException(FORMAT + " must be one of " + String.join(", ", BundleFormat.words())));
		Optional<SecretSource> secrets = secrets(arguments, streams);
		DesignInput source = DesignInput.read(arguments.operands().get(0), streams);
		PlannedDesign planned = EarlierDesign.isGiven(arguments) ? PlannedDesign.forChange(source, call.language())
				: PlannedDesign.of(source, call.language());
		Generate.warnOfMisspelled(arguments.value(SECRETS), planned.design(), streams);
		FindingReport report = new FindingReport();
		report.add(source.name(), planned.design().findings());
		Optional<Plan> plan = planned.plan(Optional.empty());
		List<Finding> stale = plan.map(p -> planned.sinceLastWritten(p, new WrittenPlace(directory, WrittenPlace.Shape.BUNDLES))).orElse(List.of());
		report.add(source.name(), stale);
		// A design that has a plan has only errors that the procedure of its change judges.
		FindingReport ofSecrets = new FindingReport();
		if (plan.isPresent() && secrets.isPresent()) {
			SecretInsertion filled = SecretInsertion.everywhere(plan.get(), name -> secrets.get().value(name).filter(v -> !v.isEmpty()));
			List<Finding> secretFindings = SecretFindings.of(planned.design(), filled);
			report.add(source.name(), secretFindings);
			ofSecrets.add(source.name(), secretFindings);
			var named = SecretInsertion.everywhere(plan.get(), SecretSource.NONE).missing();
			if (!named.isEmpty() && filled.missing().containsAll(named)) {
				throw new UsageException("no secret values were found; use " + SECRETS + " FILE");
			}
		}
		Optional<String> incomplete = BundleExport.whyIncomplete(planned.design(), plan.map(p -> p.names(arguments.values(NODE))).orElse(List.of()));
		if (plan.isEmpty() || ofSecrets.hasMistakes() || incomplete.isPresent()) {
			incomplete.ifPresent(why -> streams.complain(why + " " + NODE + " exports the nodes that are complete."));
			print(report, Optional.empty(), arguments, streams);
			if (plan.isEmpty() && planned.design().hasErrors() && !planned.design().hasMistakes()) {
				streams.note("nothing was written; if the cluster has these errors already, name its design with --since");
			}
			return FINDINGS;
		}
		Optional<ChangeProcedure> change = EarlierDesign.procedure(arguments, planned.design(), call.language(), streams);
		if (change.filter(procedure -> !procedure.obstacles().isEmpty()).isPresent()) {
			print(report, Optional.empty(), arguments, streams);
			return FINDINGS;
		}
		Optional<SecretSeal> seal = secrets.isEmpty() ? Optional.empty() : Optional.of(seal(secrets.get(), arguments, streams));
		BundleRequest request = new BundleRequest(fileName(source), planned.design(), plan.get(), arguments.values(NODE), format, directory,
				arguments.value(PACKAGES).map(Path::of), seal, time(planned, streams))
				.with(arguments.has(NO_PROGRAM) ? Optional.of(new SiteFolder(Optional.empty()))
						: SiteFolder.withProgram(streams.environment()));
		Optional<BundleSigner> signer = signer(arguments, streams);
		EarlierExport earlier = EarlierExport.of(request);
		if (stale.stream().noneMatch(f -> f.code() == Code.VERSION_NOT_RAISED)) {
			earlier.version().ifPresent(version -> report.add(source.name(), planned.versionNotRaised(version)));
		}
		BundleExport.Outcome outcome = write(signer.map(request::signedBy).orElse(request), change.map(ChangeProcedure::change));
		return switch (outcome.result()) {
			case BundleExport.Result.Written written -> {
				outcome.shipment().filter(s -> s.collected().isPresent() && !arguments.has(JSON)).ifPresent(s -> PackingFiles.listText(s).lines().forEach(streams.err()::line));
				written.warnings().forEach(streams::warn);
				earlier.deleted().forEach(name -> streams.note("deleted " + name + " of the earlier export, which this one does not replace"));
				print(report, Optional.of(outcome), arguments, streams);
				if (seal.isPresent()) {
					streams.note("the bundles contain secrets, sealed with your passphrase (secrets.gpg, and files.gpg for files with keys or passwords; decrypt with gpg -d)");
				}
				signer.ifPresent(s -> streams.note("the bundles are signed with the key " + s.fingerprint() + "; check them on the node: gpg --verify SHA256SUMS.asc SHA256SUMS && sha256sum -c --quiet SHA256SUMS && sh verify.sh --bundle (the runbook has the command for a node without gpg)"));
				yield OK;
			}
			case BundleExport.Result.Refused refused -> {
				streams.complain(refused.reason());
				print(report, Optional.empty(), arguments, streams);
				yield FAILED;
			}
		};
	}

	/** With the findings, so that they are told too when the disk does not play along. */
	private static BundleExport.Outcome write(BundleRequest request, Optional<BundledChange> change) {
		try {
			return BundleExport.write(request, change, new NullProgressMonitor());
		} catch (IOException e) {
			return BundleExport.Outcome.refused(IoMessages.of(e));
		}
	}

	private static void print(FindingReport report, Optional<BundleExport.Outcome> success, Arguments arguments, Streams streams) {
		Optional<BundleExport.Result.Written> written = success.map(outcome -> (BundleExport.Result.Written) outcome.result());
		List<BundleExport.Archive> archives = written.map(BundleExport.Result.Written::archives).orElse(List.of());
		Optional<BundleExport.Archive> site = written.flatMap(BundleExport.Result.Written::site);
		if (arguments.has(JSON)) {
			report.printJson(streams, json -> {
				json.name("archives").beginArray();
				for (BundleExport.Archive archive : archives) {
					json.beginObject().name("name").value(archive.name()).name("bytes").value(archive.size()).name("sha256").value(archive.sha256()).endObject();
				}
				json.endArray();
				if (site.isPresent()) {
					json.name("site").beginObject().name("name").value(site.get().name()).name("bytes")
							.value(site.get().size()).name("sha256").value(site.get().sha256()).endObject();
				}
				json.name("unmanaged").beginArray();
				for (var part : written.map(BundleExport.Result.Written::unmanaged).orElse(Map.of()).entrySet()) {
					json.beginObject().name("part").value(part.getKey().word());
					FindingReport.texts(json, "paths", part.getValue());
					json.endObject();
				}
				json.endArray();
				Optional<Shipment> shipment = success.flatMap(BundleExport.Outcome::shipment);
				if (shipment.isPresent()) {
					Collect.writeList(json, shipment.get());
				}
			});
		} else {
			report.print(streams.err());
			boolean trees = arguments.value(FORMAT).filter(BundleFormat.DIRECTORY.word()::equals).isPresent();
			archives.forEach(a -> streams.out().line(a.sha256() + "  " + a.name() + (trees ? "/SHA256SUMS" : "")));
			site.ifPresent(folder -> streams.out().line(folder.sha256() + "  " + folder.name() + "/SHA256SUMS"));
		}
	}

	private static Optional<SecretSource> secrets(Arguments arguments, Streams streams) throws UsageException, IOException {
		Optional<String> file = arguments.value(SECRETS);
		if (!arguments.has(WITH_SECRETS)) {
			if (file.isPresent() || arguments.value(PASSPHRASE).isPresent()) {
				throw new UsageException((file.isPresent() ? SECRETS : PASSPHRASE) + " requires " + WITH_SECRETS + "; without it the bundles contain no secrets");
			}
			return Optional.empty();
		}
		SecretSource environment = SecretSource.environment(streams.environment());
		return Optional.of(file.isEmpty() ? environment : SecretFile.read(file.get(), streams.in(), streams::warn).or(environment));
	}

	private static SecretSeal seal(SecretSource secrets, Arguments arguments, Streams streams) throws UsageException, IOException {
		Optional<String> file = arguments.value(PASSPHRASE);
		try {
			return SecretSeal.of(secrets, file.isPresent() ? SecretFile.firstLine(Path.of(file.get())) : ask(streams));
		} catch (IllegalArgumentException e) {
			throw new UsageException(e.getMessage());
		}
	}

	private static Optional<BundleSigner> signer(Arguments arguments, Streams streams) throws UsageException, IOException {
		Optional<String> file = arguments.value(SIGN);
		Optional<String> passphrase = arguments.value(SIGN_PASSPHRASE);
		if (file.isEmpty()) {
			if (passphrase.isPresent()) {
				throw new UsageException(SIGN_PASSPHRASE + " requires " + SIGN);
			}
			return Optional.empty();
		}
		String key = SecretFile.text(Path.of(file.get()));
		try {
			String word = passphrase.isPresent() ? SecretFile.firstLine(Path.of(passphrase.get()))
					: BundleSigner.isLocked(key) ? new String(console(streams, SIGN_PASSPHRASE).readPassword("Passphrase for the signing key: ")) : "";
			return Optional.of(BundleSigner.of(key, word));
		} catch (IllegalArgumentException e) {
			throw new UsageException(file.get() + ": " + e.getMessage());
		}
	}

	private static Console console(Streams streams, String option) throws UsageException {
		Console console = streams.progress() ? System.console() : null;
		if (console == null) {
			throw new UsageException("cannot prompt for the passphrase without a terminal; use " + option + " FILE");
		}
		return console;
	}

	/** Twice, since a slip of the finger would lock the secrets up for good. */
	private static String ask(Streams streams) throws UsageException {
		Console console = console(streams, PASSPHRASE);
		char[] first = console.readPassword("Passphrase for the secrets: ");
		char[] second = console.readPassword("Repeat passphrase: ");
		if (first == null || second == null || !new String(first).equals(new String(second))) {
			throw new UsageException("the passphrases do not match");
		}
		return new String(first);
	}

	private static long time(PlannedDesign planned, Streams streams) throws UsageException {
		try {
			return BundleTime.of(streams.environment(), Stacks.effective(planned.design().root().orElseThrow()).version().value());
		} catch (IllegalArgumentException e) {
			throw new UsageException(e.getMessage());
		}
	}

	/** The name without its folder; none for standard input. */
	private static String fileName(DesignInput source) {
		Path name = source.name().equals(DesignInput.STANDARD_INPUT) ? null : Path.of(source.name()).getFileName();
		return name == null ? "" : name.toString();
	}
}
