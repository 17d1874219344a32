package ctxowner

import (
	"runtime"
	"slices"
)

// This file keeps a number in the stack of a goroutine, because Go has no variables for one goroutine. Each frame of spell stands for one
// digit, and the address to which its call returns tells which. Only addresses are compared, so no name or text of a frame matters.

const base = 16

// spell calls f with the digits of a number in its stack. The cases differ only in their return addresses.
//
//go:noinline
func spell(number uint64, f func()) {
	if number == 0 {
		f()
		return
	}

	rest := number / base
	switch number % base {
	case 0:
		spell(rest, f)
	case 1:
		spell(rest, f)
	case 2:
		spell(rest, f)
	case 3:
		spell(rest, f)
	case 4:
		spell(rest, f)
	case 5:
		spell(rest, f)
	case 6:
		spell(rest, f)
	case 7:
		spell(rest, f)
	case 8:
		spell(rest, f)
	case 9:
		spell(rest, f)
	case 10:
		spell(rest, f)
	case 11:
		spell(rest, f)
	case 12:
		spell(rest, f)
	case 13:
		spell(rest, f)
	case 14:
		spell(rest, f)
	case 15:
		spell(rest, f)
	}
}

// inCode is the address to which the function of spell returns. ofDigit has those of the digits. They are constant.
var inCode, ofDigit = returnAddresses()

func returnAddresses() (code uintptr, digits [base]uintptr) {
	for digit := range digits {
		spell(base+uint64(digit), func() {
			var callers [3]uintptr // the call of f, the digit 1, and the wanted digit
			runtime.Callers(2, callers[:])
			code = callers[0]
			digits[digit] = callers[2]
		})
	}
	return code, digits
}

// read returns the number of the innermost spell in the stack of the caller.
func read() (number uint64, isFound bool) {
	var few [64]uintptr
	for callers := few[:]; ; callers = make([]uintptr, 4*len(callers)) {
		n := runtime.Callers(2, callers)
		at := slices.Index(callers[:n], inCode)
		if at < 0 && n < len(callers) {
			return 0, false
		}
		if at < 0 {
			continue
		}

		number, isWhole := readDigits(callers[at+1 : n])
		if isWhole {
			return number, true
		}
	}
}

// readDigits returns the number at the start of a stack. It is whole if another frame follows, as that of the caller of spell does.
func readDigits(callers []uintptr) (number uint64, isWhole bool) {
	for _, address := range callers {
		digit := slices.Index(ofDigit[:], address)
		if digit < 0 {
			return number, true
		}
		number = number*base + uint64(digit)
	}
	return 0, false
}
