// Package admission is admission control: it decides which requests a node takes on. An overloaded node commits
// as many punches as it can, and sheds the others before it has done any work for them. DESIGN.md says how and why.
package admission
