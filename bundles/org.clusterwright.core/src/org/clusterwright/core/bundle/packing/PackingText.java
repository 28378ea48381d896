package org.clusterwright.core.bundle.packing;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

import org.clusterwright.core.bundle.BundleFormat;
import org.clusterwright.core.bundle.RpmArchive;
import org.clusterwright.core.bundle.packing.PackingItem.Kind;
import org.clusterwright.core.document.Block;
import org.clusterwright.core.document.Document;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.setup.PackageStep;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Packaging;

/** What the runbook and a change procedure say of the packing list, and their first commands at the site. */
public record PackingText(EffectiveCluster cluster, Shipment shipment, BundleFormat format) {
	public static final List<String> HEAD = List.of("Kind", "Name", "For", "In the bundle");
	private static final String LOAD = "sh steps/" + Procedure.LOAD_CIB;

	public void list(DocumentBuilder out) {
		List<List<String>> rows = new ArrayList<>();
		for (PackingItem item : shipment.list().items()) {
			List<String> row = shipment.row(item);
			rows.add(List.of(row.get(0), RichText.value(row.get(1)), RichText.plain(row.get(2)), row.get(3)));
		}
		if (rows.isEmpty()) {
			out.text("Nothing must be carried but the bundles.");
			return;
		}
		out.table(HEAD, rows);
		List<String> notes = new ArrayList<>();
		if (shipment.list().items().stream().anyMatch(item -> item.isPackage() && !shipment.hasDependencies(item))) {
			notes.add("Without Internet, carry the packages' dependencies too." + (!isCollectable() ? ""
					: " `clusterwright collect` fetches them and the images, for `export --packages`."));
		}
		if (shipment.isSealed()) {
			notes.add("Bring the passphrase of `secrets.gpg`.");
		}
		if (shipment.isSigned()) {
			notes.add("Save the signer's public key with `gpg --export NAME > " + Shipment.PUBLIC_KEY + "`, and take "
					+ "it to `/root` on each node, apart from the bundles."
					+ (hasSqv() ? " If the check of the signature says \"Not live until\", the node's clock is behind; "
							+ "set it first." : "")
					+ (cluster.stack().packaging().format() != Packaging.Format.RPM ? ""
							: " A node without `gpgv` needs the package `gnupg2` from its installation medium first."));
		}
		out.items(notes);
	}

	public void timeServers(DocumentBuilder out) {
		new SiteServices(cluster).timeAdvice()
				.ifPresent(advice -> out.note("Without Internet: " + RichText.plain(advice)));
	}

	/** Before the installer's network settings are set aside. */
	public void nameServers(DocumentBuilder out) {
		if (!new SiteServices(cluster).keepsNameServers()) {
			out.warn("The design has no name servers, and the installer's may go with its network settings. The "
					+ "nodes then only know the names in `/etc/hosts`. If they need others, as for updates, add "
					+ "`dns ADDRESS` to a network and export again.");
		}
	}

	/** The command that unpacks a node's bundle, enters it, and checks that it is whole and who has signed it. */
	public String unpack(String node) {
		String archive = ShellWords.quote(node + (format == BundleFormat.RPM ? ".rpm" : ".tar.gz"));
		List<String> commands = new ArrayList<>();
		if (format == BundleFormat.RPM) {
			commands.add("rpm -Uvh --oldpackage " + archive);
		} else {
			// A minimal EL has no tar, but dnf needs Python.
			boolean lacksTar = shipment.list().of(Kind.PACKAGE).stream().anyMatch(item -> item.name().equals("tar"));
			commands.add(lacksTar ? "python3 -m tarfile -e " + archive + " /root" : "tar -C /root -xzf " + archive);
		}
		commands.add("cd " + directory(node));
		if (shipment.isSigned()) {
			// Debian has no gpg before its packages are installed, but the program with which apt checks signatures.
			// Only gpgv takes a signature on a node whose clock is behind.
			String key = " --keyring /root/" + Shipment.PUBLIC_KEY;
			String gpgv = "gpgv --ignore-time-conflict" + key + " SHA256SUMS.asc SHA256SUMS";
			commands.add(!hasSqv() ? gpgv : "if command -v gpgv > /dev/null; then " + gpgv + "; else sqv" + key
					+ " --signature-file SHA256SUMS.asc SHA256SUMS; fi");
		}
		commands.add("sha256sum -c --quiet SHA256SUMS && sh verify.sh --bundle");
		return String.join(" && ", commands);
	}

	/** Where the node's bundle lies on it, as a shell's word. */
	public String directory(String node) {
		return ShellWords.quote(format == BundleFormat.RPM ? RpmArchive.directory(cluster.name().value(), node)
				: "/root/" + node);
	}

	/** @param where the caption of commands for all nodes */
	public void check(DocumentBuilder out, String where) {
		out.text("Before anything changes, ask each node whether the bundle has all that it needs. Go on only if "
				+ "nothing is missing on any of them" + (shipment.lacksPackages()
						? ", except for packages that they can get from a repository." : "."));
		out.run(where, "sh check.sh");
	}

	/** The command that installs what the procedures themselves need. */
	public Optional<String> installPrograms() {
		List<String> names = shipment.list().of(Kind.PROGRAM).stream().filter(item -> !item.nodes().isEmpty())
				.map(PackingItem::name).toList();
		return names.isEmpty() || !isCollectable() || !cluster.manages(ManagedPart.PACKAGES) ? Optional.empty()
				: Optional.of(PackageStep.unattended(names));
	}

	public void supply(DocumentBuilder out, String where) {
		if (shipment.hasSupplies()) {
			out.text("Load the bundle's container images, and put its media and your files in place. For those on "
					+ "the cluster's storage, run it again where that is mounted.");
			out.run(where, "sh supply.sh");
		}
	}

	/** Whether secrets.gpg has every value that the CIB needs. */
	public boolean pipesSecrets() {
		return shipment.isSealed() && shipment.list().of(Kind.SECRET).stream().allMatch(shipment::includes);
	}

	/** The same document, where each command that loads the CIB takes the sealed secrets. */
	public Document withSealedSecrets(Document document) {
		if (!pipesSecrets()) {
			return document;
		}
		List<Block> blocks = new ArrayList<>();
		for (Block block : document.blocks()) {
			blocks.add(block instanceof Block.Commands commands ? new Block.Commands(commands.where(),
					withSealedSecrets(commands.lines())) : block);
		}
		return new Document(document.title(), document.edition(), blocks);
	}

	/** The same for commands alone. */
	public String withSealedSecrets(String lines) {
		// A check needs no secret, and the bundle has only the old value of a new one.
		return lines.contains(LOAD) && pipesSecrets()
				? lines.replaceAll(Pattern.quote(LOAD) + "(?! --check|.* --new-secret)", "gpg -d secrets.gpg | $0")
				: lines;
	}

	private boolean hasSqv() {
		return PacemakerNeeds.of(cluster).filter(PacemakerNeeds::hasSqv).isPresent();
	}

	private boolean isCollectable() {
		return Collector.supports(cluster.stack().name());
	}
}
