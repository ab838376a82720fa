package main

import (
	"crypto"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha256"
	"crypto/tls"
	"errors"
	"fmt"
	"math"
	"time"

	"github.com/punchclock/punchclock/node/internal/config"
	"github.com/punchclock/punchclock/node/internal/status"
)

// examinePublicKey says what an RSA key costs the public API, and finds nothing for any other key. Nearly every visit begins
// with a handshake, in which the node signs once. The finding is only a note, because such a node works.
func examinePublicKey(public *config.Public) []status.Finding {
	if public.CertFile == "" {
		return nil
	}
	pair, err := tls.LoadX509KeyPair(public.CertFile, public.KeyFile)
	if err != nil {
		return nil // the check of the certificates has reported it
	}
	key, isRSA := pair.PrivateKey.(*rsa.PrivateKey)
	if !isRSA {
		return nil
	}
	note, err := compareWithECDSA(key)
	if err != nil {
		return []status.Finding{{Subject: "certificate key", Wrong: fmt.Sprintf("sign with the key in %s: %v", public.KeyFile, err)}}
	}
	return []status.Finding{{Subject: "certificate key", Note: note}}
}

// compareWithECDSA measures on this machine, because the cost depends on the processor and on the size of the key.
func compareWithECDSA(key *rsa.PrivateKey) (string, error) {
	cheap, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return "", err
	}
	withRSA, rsaErr := signingTime(key)
	withECDSA, ecdsaErr := signingTime(cheap)
	note := fmt.Sprintf("RSA-%d takes %.2f ms of CPU time in each TLS handshake, and ECDSA P-256 would take %.2f ms: "+
		"see docs/operations/capacity.md#the-certificates-key", key.N.BitLen(), 1000*withRSA.Seconds(), 1000*withECDSA.Seconds())
	return note, errors.Join(rsaErr, ecdsaErr)
}

// signingTime returns the shortest of several signatures, because other processes can only make one take longer.
func signingTime(key crypto.Signer) (time.Duration, error) {
	const signatures = 10
	digest := sha256.Sum256(nil)
	shortest := time.Duration(math.MaxInt64)
	for range signatures {
		began := time.Now()
		if _, err := key.Sign(rand.Reader, digest[:], crypto.SHA256); err != nil {
			return 0, err
		}
		shortest = min(shortest, time.Since(began))
	}
	return shortest, nil
}
