package org.clusterwright.tests.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.clusterwright.remote.SshConfig;
import org.clusterwright.remote.SshHost;
import org.clusterwright.remote.SshHost.NewKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The user's configuration of OpenSSH, as ssh -G reads it. */
class SshHostTest {
	@TempDir
	Path home;

	private SshHost host(String name, String config) throws IOException {
		Files.createDirectories(home.resolve(".ssh/conf.d"));
		return SshHost.of(name, new SshHost.Known(Optional.of("10.20.0.1"), "root"), SshConfig.of(Files.writeString(home.resolve(".ssh/config"), config), home));
	}

	@Test
	void withoutAConfigurationTheDesignCounts() throws IOException {
		SshHost host = host("an-node01", "");
		assertEquals("root@an-node01 (10.20.0.1)", host.toString());
		assertEquals(List.of("10.20.0.1", "an-node01"), host.keyNames());
		assertEquals(NewKeys.ASK, host.newKeys());
	}

	@Test
	void theFirstValueCounts() throws IOException {
		Files.createDirectories(home.resolve(".ssh/conf.d"));
		Files.writeString(home.resolve(".ssh/conf.d/1-cluster"), "Host an-*\n  User admin\n  HostName %h.alteeve.com\n");
		Files.writeString(home.resolve("key one"), "");
		SshHost host = host("an-node01", """
				# comment
				Include conf.d/*
				Host !an-node01 *
				  Port 1
				Host other an-node0?
				  Port=2022
				  IdentityFile "~/key one"  # comment
				  identitiesonly yes
				Match host *.alteeve.com originalhost an-*
				  StrictHostKeyChecking accept-new
				Match exec "touch %s/ran"
				  HostKeyAlias wrong
				Host *
				  User nobody
				  Port 3
				  ConnectTimeout 3
				  HostKeyAlias an
				""".formatted(home));
		assertEquals("admin@an-node01 (an-node01.alteeve.com):2022", host.toString());
		assertEquals(List.of(home.resolve("key one")), host.keys());
		assertTrue(host.onlyKeys());
		assertEquals(NewKeys.ACCEPT, host.newKeys());
		assertEquals(Duration.ofSeconds(3), host.timeout());
		assertEquals(List.of("an"), host.keyNames());
		assertTrue(Files.notExists(home.resolve("ran")));
	}

	@Test
	void jumpHosts() throws IOException {
		String bastion = "Host bastion\n HostName 192.0.2.1\n User hop\n ProxyJump outer\nHost an-*\n ";
		assertEquals("[me@outer, hop@bastion (192.0.2.1), x@[::1]]".replace("me@", System.getProperty("user.name") + "@").replace("[::1]", "::1:44"),
				host("an-node01", bastion + "ProxyJump bastion,x@[::1]:44\n").via().toString());
		assertEquals(2, host("an-node01", bastion + "ProxyCommand ssh -q -W %h:%p bastion\n").via().size());
		assertEquals(2, host("an-node01", bastion + "ProxyCommand ssh bastion -W %h:%p\n").via().size());
		assertEquals(0, host("an-node01", bastion + "ProxyJump none\n").via().size());
		assertTrue(assertThrows(IOException.class, () -> host("an-node01", "ProxyCommand nc %h %p\n")).getMessage().contains("use ProxyJump instead"));
		assertTrue(assertThrows(IOException.class, () -> host("an-node01", "ProxyJump an-node01\n")).getMessage().contains("by way of itself"));
	}
}
