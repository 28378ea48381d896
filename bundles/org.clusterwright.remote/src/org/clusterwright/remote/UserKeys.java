package org.clusterwright.remote;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Vector;

import org.clusterwright.remote.local.LocalMachine;

import com.jcraft.jsch.AgentIdentityRepository;
import com.jcraft.jsch.AgentProxyException;
import com.jcraft.jsch.Identity;
import com.jcraft.jsch.IdentityRepository;
import com.jcraft.jsch.JSch;
import com.jcraft.jsch.JSchException;

/** The keys with which a user can log in to a host: those of the configuration, then those of the agent. One that the agent has too is left to it, since it asks for no passphrase. */
final class UserKeys implements IdentityRepository {
	private final List<Identity> keys = new ArrayList<>();
	private final List<String> problems = new ArrayList<>();

	/** In the order of ssh: those of CertificateFile first; a certificate beside a key after that key. */
	UserKeys(SshHost host, SshQuestions questions) {
		List<Identity> agent = agent(host, questions);
		List<Identity> plain = new ArrayList<>();
		for (Path file : host.keys()) {
			List<Identity> chosen = new ArrayList<>();
			agent.stream().filter(a -> isIn(file, a)).findFirst().ifPresentOrElse(chosen::add, () -> read(file, chosen, questions));
			plain.addAll(chosen);
			keys.addAll(chosen);
			Path beside = Path.of(file + "-cert.pub");
			if (host.security().certificates().isEmpty() && Files.exists(beside)) {
				certify(beside, agent, chosen).ifPresent(keys::add);
			}
		}
		keys.addAll(0, host.security().certificates().stream().flatMap(f -> certify(f, agent, plain).stream()).toList());
		if (!host.onlyKeys()) {
			agent.stream().filter(a -> !keys.contains(a)).forEach(keys::add);
		}
		keys.removeIf(key -> key.getPublicKeyBlob() != null
				&& Certificate.isShortRsa(Certificate.plainKey(key.getPublicKeyBlob()), host.security().rsaBits()));
	}

	/** What is wrong with the user's certificates, to explain a refused login. */
	List<String> problems() {
		return problems;
	}

	private Optional<Identity> certify(Path file, List<Identity> agent, List<Identity> own) {
		Optional<Certificate> read;
		try {
			read = Certificate.decode(Files.readString(file, StandardCharsets.ISO_8859_1)).flatMap(Certificate::of);
		} catch (IOException e) {
			read = Optional.empty();
		}
		if (read.isEmpty()) {
			problems.add("The certificate " + file + " cannot be read");
			return Optional.empty();
		}
		Certificate certificate = read.get();
		// It is offered anyway: the host's clock decides.
		certificate.timeProblem().ifPresent(problem -> problems.add("The certificate " + file + " " + problem));
		Optional<Identity> found = withBlob(agent, certificate.whole()).or(() -> withBlob(agent, certificate.key())
				.or(() -> withBlob(own, certificate.key()))
				// An encrypted key in the PEM format does not tell its public half.
				.or(() -> own.stream().filter(key -> key.getPublicKeyBlob() == null).findFirst())
				.map(key -> new CertifiedKey(key, certificate)));
		if (found.isEmpty()) {
			problems.add("The certificate " + file + " is for a key that neither IdentityFile nor the agent has");
		}
		return found;
	}

	private static Optional<Identity> withBlob(List<Identity> keys, HostKey blob) {
		return keys.stream().filter(key -> Arrays.equals(key.getPublicKeyBlob(), blob.bytes())).findFirst();
	}

	private static List<Identity> agent(SshHost host, SshQuestions questions) {
		if (host.agent().isEmpty()) {
			return List.of();
		}
		try {
			return LocalMachine.current().ssh().agents(host.agent().get()).stream()
					.flatMap(agent -> new AgentIdentityRepository(agent).getIdentities().stream()).toList();
		} catch (AgentProxyException e) {
			questions.warn("the ssh agent does not answer: " + e.getMessage());
			return List.of();
		}
	}

	/** The public half lies beside the private one. */
	private static boolean isIn(Path file, Identity key) {
		try {
			Path half = Path.of(file + ".pub");
			String[] words = Files.exists(half) ? Files.readString(half).strip().split("\\s+") : new String[0];
			return words.length > 1 && Arrays.equals(Base64.getDecoder().decode(words[1]), key.getPublicKeyBlob());
		} catch (IOException | IllegalArgumentException e) {
			return false;
		}
	}

	private static void read(Path file, List<Identity> keys, SshQuestions questions) {
		try {
			JSch reader = new JSch();
			reader.addIdentity(file.toString());
			keys.addAll(reader.getIdentityRepository().getIdentities());
		} catch (JSchException e) {
			questions.warn("the key " + file + " cannot be read: " + e.getMessage());
		}
	}

	/** JSch's own interface wants a Vector. */
	@Override
	public Vector<Identity> getIdentities() {
		return new Vector<>(keys);
	}

	@Override
	public String getName() {
		return "keys of the user";
	}

	@Override
	public int getStatus() {
		return RUNNING;
	}

	@Override
	public boolean add(byte[] key) {
		return false;
	}

	@Override
	public boolean remove(byte[] key) {
		return false;
	}

	@Override
	public void removeAll() {
		// The user's keys are not ours.
	}
}
