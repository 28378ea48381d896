package org.clusterwright.tests.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

import org.clusterwright.remote.SshConfig;
import org.clusterwright.remote.SshHost;
import org.clusterwright.tests.WindowsDisk;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The SSH configuration as users of Windows write it. */
class WindowsSshConfigTest {
	private final WindowsDisk disk = new WindowsDisk();

	@AfterEach
	void removeDisk() throws IOException {
		disk.close();
	}

	private SshHost host(String text) throws IOException {
		Path file = Files.writeString(disk.path("config"), "\uFEFFHost other\r\nPort 1\r\nHost node\r\n" + text);
		return SshHost.of("node", new SshHost.Known(Optional.empty(), "root"), SshConfig.of(file, disk.path("")));
	}

	@ParameterizedTest
	@ValueSource(strings = {"config.d/*", "~\\.ssh\\config.d\\*", "C:\\work\\.ssh\\*.d\\a", "/C:/work/.ssh/config.d/a"})
	void includes(String pattern) throws IOException {
		Files.writeString(Files.createDirectories(disk.path(".ssh/config.d")).resolve("a"), "Port 2222");
		assertEquals(2222, host("Include " + pattern).port());
	}

	@Test
	void findsFiles() throws IOException {
		assertEquals(List.of(Files.createFile(disk.path("key"))), host("IdentityFile ~\\key").keys());
		assertEquals(disk.path("NUL"), host("UserKnownHostsFile /dev/null").knownHosts().getFirst());
		assertThrows(IOException.class, () -> host("IdentityFile what?"));
	}

	@ParameterizedTest
	@ValueSource(strings = {"C:\\Windows\\System32\\OpenSSH\\ssh.exe", "\"C:\\Program Files\\ssh.exe\"", "ssh.exe"})
	void takesSshAsAJump(String program) throws IOException {
		assertEquals("jump", host("ProxyCommand " + program + " -W %h:%p jump").via().getFirst().name());
	}

	@ParameterizedTest
	@CsvSource({"'', openssh-ssh-agent", "IdentityAgent //./pipe/mine, mine", "IdentityAgent \\\\.\\pipe\\mine, mine"})
	void findsTheAgentsPipe(String line, String pipe) throws IOException {
		assertEquals("\\\\.\\pipe\\" + pipe, host(line).agent().orElseThrow().toString());
	}
}
