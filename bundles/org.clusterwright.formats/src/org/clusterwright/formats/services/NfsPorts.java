package org.clusterwright.formats.services;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.patches.SettingsPatch;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Firewall;

/** Fixed ports for mountd, statd and lockd, which NFS 3 needs: by default they change at every start, and no firewall can let them in. */
public final class NfsPorts extends SettingsPatch {
	private static final Pattern SETTING = Pattern.compile("(?m)^(?:\\tset\\(\"|[ \\t]*+)(?:MOUNTD_|STATD|LOCKD|RQUOTAD|RPCNFSD|RPCMOUNTD|SECURE_NFS)\\w*+=");
	private static final String SECTION = "firewall";

	public NfsPorts() {
		super(new NativePath("/etc/sysconfig/nfs"), "Pins the mountd, statd and lockd ports in /etc/sysconfig/nfs so that they can be opened in the firewall.");
	}

	@Override
	public String id() {
		return "nfs-ports";
	}

	private static String variable(String parameter) {
		return parameter.toUpperCase(Locale.ROOT).replace('-', '_');
	}

	@Override
	protected List<Effective<String>> settings(EffectiveCluster cluster) {
		return Firewall.NFS_PORTS.stream().flatMap(key -> port(cluster, key).map(p -> p.map(n -> variable(key) + "=" + n)).stream()).toList();
	}

	/** The port as written, or else its default if a service needs it opened. */
	private static Optional<Effective<String>> port(EffectiveCluster cluster, String key) {
		return cluster.firewall().nfsPort(key).map(p -> p.<String>map(String::valueOf)).or(() -> cluster.servicePrograms().all().stream()
				.filter(u -> u.program().script().equals("nfslock") && cluster.firewall().managed().value()).findFirst()
				.map(u -> new Effective<>(String.valueOf(cluster.catalog().defaultNumber(SECTION, key)), u.origin())));
	}

	@Override
	public boolean recognises(FoundFile file) {
		return SETTING.matcher(file.text()).find();
	}

	@Override
	public void read(List<FoundFile> files, DesignDraft draft) {
		EffectiveCluster cluster = draft.effective();
		List<NativeFact> facts = facts(files.getFirst().path(), files.getFirst().text());
		for (String key : Firewall.NFS_PORTS) {
			facts.stream().filter(f -> f.key().equals(variable(key))).map(NativeFact::value).filter(cluster.catalog().spec(SECTION, key).orElseThrow().type()::accepts)
					.filter(v -> port(cluster, key).filter(p -> p.value().equals(v)).isEmpty())
					.forEach(v -> Parameters.set(Parameters.section(draft.design(), SECTION), key, v));
		}
		super.read(files, draft);
	}
}
