package dev.kvorum.keys;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;

/** Makes P-256 keys and their certificates. All carry key identifiers, without which strict clients refuse them. */
public final class Issuer {

    /** Certificates are valid from this long ago, for clients whose clock is behind. */
    private static final Duration SKEW = Duration.ofHours(1);

    private static final Duration CA_LIFE = Duration.ofDays(3653);

    /** The date that means no end (RFC 5280, 4.1.2.5). */
    private static final Instant NEVER = Instant.parse("9999-12-31T23:59:59Z");

    private Issuer() {}

    /** A self-signed peer key that is always valid. Its subject is unique, so that a bundle of two is not ambiguous. */
    public static Credential peer(List<String> names) {
        Party self = Party.named("Kvorum peer " + serial().toString(16));
        return issue(self, self, Instant.EPOCH, NEVER, forEndpoint(names));
    }

    /** A CA for ten years. */
    public static Credential ca(String name, Instant now) {
        return selfSignedCa(Party.named(name), now);
    }

    /** The same key and name for another ten years, so that the former certificate verifies what this one signs. */
    public static Credential renewed(Credential ca, Instant now) {
        return selfSignedCa(Party.of(ca), now);
    }

    /** A new key for a server or a client. Each name is a DNS name, an IP address or a URI. */
    public static Credential signed(Credential ca, List<String> names, Instant now, Duration life) {
        return issue(Party.named("Kvorum endpoint"), Party.of(ca), now.minus(SKEW), now.plus(life), forEndpoint(names));
    }

    private static Credential selfSignedCa(Party self, Instant now) {
        return issue(
                self,
                self,
                now.minus(SKEW),
                now.plus(CA_LIFE),
                certificate -> certificate
                        .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                        .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign)));
    }

    private static Purpose forEndpoint(List<String> names) {
        KeyPurposeId[] uses = {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
        return certificate -> {
            certificate
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
                    .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
                    .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(uses));
            if (!names.isEmpty()) {
                GeneralName[] all = names.stream().map(Issuer::name).toArray(GeneralName[]::new);
                certificate.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(all));
            }
        };
    }

    private static GeneralName name(String name) {
        if (IPAddress.isValid(name)) {
            return new GeneralName(GeneralName.iPAddress, name);
        }
        return new GeneralName(name.contains(":") ? GeneralName.uniformResourceIdentifier : GeneralName.dNSName, name);
    }

    private static Credential issue(Party subject, Party signer, Instant start, Instant end, Purpose purpose) {
        try {
            var ids = new JcaX509ExtensionUtils();
            PublicKey key = subject.pair.getPublic();
            var certificate = new JcaX509v3CertificateBuilder(
                    signer.name, serial(), Date.from(start), Date.from(end), subject.name, key);
            certificate.addExtension(Extension.subjectKeyIdentifier, false, ids.createSubjectKeyIdentifier(key));
            certificate.addExtension(
                    Extension.authorityKeyIdentifier, false, ids.createAuthorityKeyIdentifier(signer.pair.getPublic()));
            purpose.addTo(certificate);
            var signature = new JcaContentSignerBuilder("SHA256withECDSA").build(signer.pair.getPrivate());
            X509Certificate signed = new JcaX509CertificateConverter().getCertificate(certificate.build(signature));
            return new Credential(subject.pair.getPrivate(), List.of(signed));
        } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
            throw new IllegalStateException("a certificate cannot be signed", e);
        }
    }

    private static BigInteger serial() {
        return new BigInteger(120, new SecureRandom()).setBit(120);
    }

    /** Adds the extensions that say what a certificate is for. */
    private interface Purpose {
        void addTo(X509v3CertificateBuilder certificate) throws IOException;
    }

    private record Party(X500Name name, KeyPair pair) {

        static Party named(String name) {
            try {
                KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
                generator.initialize(new ECGenParameterSpec("secp256r1"));
                return new Party(new X500NameBuilder().addRDN(BCStyle.CN, name).build(), generator.generateKeyPair());
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("every Java has P-256", e);
            }
        }

        static Party of(Credential ca) {
            X500Name name =
                    X500Name.getInstance(ca.leaf().getSubjectX500Principal().getEncoded());
            return new Party(name, new KeyPair(ca.leaf().getPublicKey(), ca.key()));
        }
    }
}
