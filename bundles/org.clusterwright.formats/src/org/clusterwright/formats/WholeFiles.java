package org.clusterwright.formats;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.FileAccess;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.effective.ServiceAddresses;
import org.clusterwright.model.effective.WholeTexts;
import org.clusterwright.model.secrets.CheckCommand;
import org.clusterwright.model.stack.linux.OwnFiles;

/** The files that a design has whole, as its raw texts, and those that keep the secrets of its check commands. */
public final class WholeFiles {
	private WholeFiles() {
	}

	/** Those of a node, or without one only those for all. */
	public static List<NativeFile> of(EffectiveCluster cluster, Optional<EffectiveNode> node) {
		List<NativeFile> files = new ArrayList<>();
		WholeTexts.of(cluster, node.map(EffectiveNode::design)).forEach((path, raw) -> {
			String text = ServiceAddresses.expand(raw, raw.getText().substring(raw.getText().startsWith("\n") ? 1 : 0));
			TracedText content = new TracedWriter().put(RawFragments.origin(raw), text.isEmpty() && raw.getSettings().isEmpty() || text.endsWith("\n") ? text : text + "\n").finish();
			files.add(new NativeFile.Whole(new NativePath(path), FileAccess.of(raw).mode().orElse(mode(path, text)), syntax(path), content, node));
		});
		CheckCommand.secretsOf(cluster).forEach((name, origin) -> files.add(new NativeFile.Whole(new NativePath(CheckCommand.file(name)), 0600, NativeSyntax.PLAIN,
				new TracedWriter().put(origin, Secrets.placeholder(name) + "\n").finish(), node)));
		return files;
	}

	private static int mode(String path, String text) {
		if (path.startsWith("/etc/NetworkManager/system-connections/") || path.startsWith("/etc/netplan/")) {
			return 0600;
		}
		return OwnFiles.accepts(path) && text.startsWith("#!") ? 0755 : 0644;
	}

	/** The syntax that a path suggests. */
	public static NativeSyntax syntax(String path) {
		String name = path.substring(path.lastIndexOf('/') + 1);
		if (path.startsWith("/etc/netplan/")) {
			return NativeSyntax.YAML;
		}
		return path.contains("/drbd") ? NativeSyntax.DRBD : name.startsWith("ifcfg-") ? NativeSyntax.IFCFG : name.equals("hosts") ? NativeSyntax.HOSTS : NativeSyntax.PLAIN;
	}
}
