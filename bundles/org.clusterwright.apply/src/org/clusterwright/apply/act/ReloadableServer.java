package org.clusterwright.apply.act;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

import org.clusterwright.model.effective.AgentNeeds;

/**
 * The servers that read their files again without dropping a client, and that can test them first. Each signal is the
 * one that "systemctl reload" comes down to with Debian's package.
 */
public enum ReloadableServer {
	/** It keeps its old settings in silence if it cannot bind an address. */
	NGINX("nginx|unit:nginx", "HUP", "nginx", "/etc/nginx/.*", "listen|load_module|pid|\\w+_zone|\\w+_cache_path"),
	/** It ignores new limits, and exits over an address or a certificate that its test does not try. */
	APACHE("apache|unit:apache2|unit:httpd", "USR1", "apache", "/etc/(apache2|httpd)/(?!envvars).*",
			"Listen|LoadModule|PidFile|ServerLimit|ThreadLimit|SSL\\w+|\\w+Log"),
	/** Only its unit is known to run it with a master process. */
	HAPROXY("unit:haproxy", "USR2", "haproxy", "/etc/haproxy/.*", "bind|master-worker|pidfile"),
	/** Its other files are tables, which may need postmap. */
	POSTFIX("postfix|unit:postfix", "HUP", "postfix", "/etc/postfix/(main|master)\\.cf",
			"inet_interfaces|inet_protocols|\\w+_directory"),
	SAMBA("unit:smb|unit:smbd", "HUP", "samba", "/etc/samba/smb\\.conf",
			"interfaces|smb ports|security|server role|workgroup|realm|netbios name|clustering|\\w+ dir(ectory)?");

	/** With any of these, the test would not see what the server does. */
	private static final List<String> OWN_WAYS = List.of("httpd", "options", "envfiles", "binary", "config_dir",
			"parameters");

	private final String agents;
	private final String signal;
	private final String test;
	private final Pattern files;
	private final Pattern readAtStart;

	ReloadableServer(String agents, String signal, String test, String files, String readAtStart) {
		this.agents = agents;
		this.signal = signal;
		this.test = "test_" + test;
		this.files = Pattern.compile(files);
		this.readAtStart = Pattern.compile("(?i)\\b(" + readAtStart + ")[\\s=]");
	}

	public static Optional<ReloadableServer> of(AgentNeeds resource) {
		boolean isUnit = resource.agent().startsWith("systemd:");
		if (!isUnit && !resource.agent().startsWith("ocf:heartbeat:")
				|| OWN_WAYS.stream().anyMatch(resource.parameters()::containsKey)) {
			return Optional.empty();
		}
		for (ReloadableServer server : values()) {
			if (((isUnit ? "unit:" : "") + resource.type()).matches(server.agents)) {
				return Optional.of(server);
			}
		}
		return Optional.empty();
	}

	/** Whether it reads that file when it reloads, if it is set up as its package has it. */
	public boolean reads(String path) {
		return files.matcher(path).matches();
	}

	/** Whether it cannot start without that file, if it is set up as its package has it. */
	public boolean isMainFile(String path) {
		return reads(path) && path.matches(".*/((nginx|apache2|httpd|smb)\\.conf|haproxy\\.cfg|(main|master)\\.cf)");
	}

	/** Whether its test reads a file that its settings name. Apache's loads no certificate or key. */
	public boolean tests(String path) {
		return this != APACHE || path.endsWith(".conf");
	}

	/** Whether a line of its files has a setting that only a start is sure to put into effect. */
	public boolean needsStart(String line) {
		return readAtStart.matcher(line).find();
	}

	String signal() {
		return signal;
	}

	/** A function of reload.sh. */
	String test() {
		return test;
	}
}
