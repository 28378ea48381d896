package org.clusterwright.core.editing.start;

import java.util.List;
import java.util.Locale;
import java.util.function.Function;

import org.clusterwright.core.editing.edits.Identities;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.ServiceAddresses;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.values.IscsiNames;

/**
 * An iSCSI target with one LUN. The resources start in the order that LINBIT's LINSTOR Gateway uses: block the port,
 * add the address, the target and the LUN, unblock the port. Where portblock does not work, the address comes last.
 * {@code floating} adds the address to a resource.
 */
record IscsiQuestions(Interview ask, Cluster cluster, String suffix, Function<Block, ServiceResource> floating) {
	private static final String PORT = "3260";
	private static final int NAME_DIGITS = 8;
	private static final String WAITING = "Until the LUN is there, initiators get no answer and retry, "
			+ "instead of an error.";

	/** @param parent what must start first */
	void build(Service service, Block parent, String device) {
		String name = service.getName();
		String proposal = prefix() + word(cluster.getName()) + "." + word(name)
				+ ask.identities().map(own -> "." + own.digits(id("iqn"), NAME_DIGITS)).orElse("");
		String iqn = ask.value(id("iqn"), proposal, text -> name(text, false), proposal);
		List<String> initiators = ask.optional(id("initiators"), prefix() + "client1",
				text -> Interview.words(text).stream().map(each -> name(each, true)).distinct().toList())
				.orElse(List.of());
		String user = ask.optional(id("chap-user"), word(name), IscsiQuestions::user).orElse("");
		if (initiators.isEmpty() && user.isEmpty()) {
			ask.reject(id("initiators"), "Enter initiators or a CHAP user; otherwise anyone can overwrite the disk");
		}

		boolean blocks = Stacks.of(cluster).unblocksPorts();
		Block before = parent;
		if (blocks) {
			ServiceResource block = portBlock(parent, name, "block");
			ask.comments.put(block, WAITING);
			before = floating.apply(block);
		}
		ServiceResource target = Elements.start(before, "iSCSITarget", name + "_target");
		Parameters.set(target, "implementation", "lio-t");
		ask.set(target, "iqn", iqn, id("iqn"));
		Parameters.set(target, "portals", ServiceAddresses.OWN + ":" + PORT);
		ask.set(target, "allowed-initiators", String.join(" ", initiators), id("initiators"));
		if (!user.isEmpty()) {
			ask.set(target, "incoming-username", user, id("chap-user"));
			Parameters.set(target, "incoming-password", Parameters.secret("chap"));
		}
		ServiceResource unit = Elements.start(target, "iSCSILogicalUnit", name + "_lun");
		ask.comments.put(unit, "Initiators know the disk by its scsi-sn. Never change that once it is in use.");
		Parameters.set(unit, "implementation", "lio-t");
		Parameters.set(unit, "target-iqn", iqn);
		Parameters.set(unit, "lun", "0");
		Parameters.set(unit, "path", device);
		// The agent's default comes from the resource's name, so it changes with that, and other clusters share it.
		Parameters.set(unit, "scsi-sn", ask.identities().orElse(new Identities("")).serial(iqn));
		if (blocks) {
			portBlock(unit, name, "unblock");
		} else {
			// LIO binds its portal with IP_FREEBIND, so the address need not be there yet.
			ask.comments.put(floating.apply(unit), WAITING);
		}
	}

	private static ServiceResource portBlock(Block parent, String service, String action) {
		ServiceResource resource = Elements.start(parent, "portblock", service + "_" + action);
		Parameters.set(resource, "action", action);
		Parameters.set(resource, "ip", ServiceAddresses.OWN);
		Parameters.set(resource, "portno", PORT);
		Parameters.set(resource, "protocol", "tcp");
		return resource;
	}

	/** The date is fixed, so that the same answers always give the same design. */
	private String prefix() {
		String domain = Settings.text(cluster, "domain").map(Effective::value).orElse("");
		List<String> labels = List.of(domain.split("\\.")).reversed().stream().map(IscsiQuestions::word)
				.filter(label -> !label.isEmpty()).toList();
		return "iqn.2026-01." + (labels.size() < 2 ? "com.example" : String.join(".", labels)) + ":";
	}

	private static String word(String text) {
		return text.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^-|-$", "");
	}

	/** iSCSI names do not depend on case, and the agents look for them in lowercase. */
	private static String name(String text, boolean anyKind) {
		String name = text.toLowerCase(Locale.ROOT);
		if (!(anyKind ? IscsiNames.isValid(name) : IscsiNames.isQualified(name))) {
			throw new IllegalArgumentException("'" + text + "' is not an iSCSI name like iqn.2026-01.com.example:name;"
					+ " use letters, digits, '-', '.' and ':'");
		}
		return name;
	}

	/** The agent passes it to targetcli without quotes. */
	private static String user(String text) {
		if (!text.matches("[\\w.:@+-]{1,255}")) {
			throw new IllegalArgumentException("Use letters, digits and . : @ + _ -");
		}
		return text;
	}

	private String id(String question) {
		return question + suffix;
	}
}
