package tablefile

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"strconv"
	"strings"
	"time"
)

// unwrapMongo returns the value in a wrapper of MongoDB's Extended JSON, such as {"$oid":"65f0"}. It returns any other cell unchanged.
// isText is true if the value is for a text.
func unwrapMongo(c cell, isText bool) cell {
	if c.form != asJSON || c.text[0] != '{' {
		return c
	}
	parts := jsonParts(c.text)
	if len(parts) != 2 {
		return c
	}
	name, err := jsonString(parts[0])
	if err != nil {
		return c
	}

	value := parts[1]
	inner := cell{value, asJSON}
	switch name {
	case "$oid", "$uuid":
		return inner
	case "$numberInt", "$numberLong", "$numberDouble", "$numberDecimal":
		// Without its quotes, it is a number of JSON, whose decimal mark is certain.
		number := strings.Trim(value, `"`)
		if !isText && countDigits(strings.TrimPrefix(number, "-")) > 0 && json.Valid([]byte(number)) {
			inner.text = number
		}
		return inner
	case "$date":
		inner = unwrapMongo(inner, false)
		if millis, err := strconv.ParseInt(inner.text, 10, 64); err == nil {
			inner.text = strconv.Quote(time.UnixMilli(millis).UTC().Format(time.RFC3339Nano))
		}
		return inner
	case "$binary":
		if text := mongoBinary(value, isText); text != "" {
			return cell{strconv.Quote(text), asJSON}
		}
	}
	return c
}

// mongoBinary returns the content of $binary as bytes like \x01ff, or for a text as a UUID. It returns "" if that is not possible.
func mongoBinary(object string, isText bool) string {
	var binary struct{ Base64, SubType string }
	if json.Unmarshal([]byte(object), &binary) != nil || binary.SubType == "" {
		return ""
	}

	const uuidType, uuidBytes = "04", 16
	data, err := base64.StdEncoding.DecodeString(binary.Base64)
	switch {
	case err != nil:
		return ""
	case !isText:
		return fmt.Sprintf(`\x%x`, data)
	case binary.SubType == uuidType && len(data) == uuidBytes:
		return fmt.Sprintf("%x-%x-%x-%x-%x", data[:4], data[4:6], data[6:8], data[8:10], data[10:])
	}
	return ""
}
