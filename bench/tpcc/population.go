package tpcc

import (
	"math/rand/v2"
	"strings"

	pb "github.com/cajun-go/cajun/bench/gen/wholesale/v1"
)

const (
	districts = 10
	// infoLength is the length of a district's text in a row of the stock.
	infoLength = 24
	// firstPayment is what each customer has paid before the run, and loadedAt is when.
	firstPayment, loadedAt = 1000, 1_700_000_000_000_000
)

// Scale is the size of the data.
type Scale struct {
	Warehouses int32
	// Divisor divides the numbers of items, customers and first orders of the specification. It is 1 to 100.
	Divisor int32
}

func (s Scale) items() int32 { return 100_000 / s.Divisor }

// customers is the number of customers of a district, and of its first orders.
func (s Scale) customers() int32 { return 3000 / s.Divisor }

func (s Scale) names() int32 { return s.customers() / 3 }

// delivered is the number of the first orders of a district that are delivered.
func (s Scale) delivered() int32 { return s.customers() * 7 / 10 }

// warehouseData is all that one warehouse has.
type warehouseData struct {
	state     *pb.WarehouseState
	supplies  []*pb.Supply
	districts [districts]*pb.DistrictData
}

// dice makes the random values of clauses 2.1.6 and 4.3.2.
type dice struct {
	*rand.Rand
	Scale
}

func newDice(s Scale, seed uint64) dice { return dice{rand.New(rand.NewPCG(seed, 1)), s} }

func (r dice) between(least, most int32) int32 { return least + r.Int32N(most-least+1) }

func (r dice) percent(p int) bool { return r.IntN(100) < p }

// skewed is NURand. Its mask shrinks with the data.
func (r dice) skewed(mask, least, most int32) int32 {
	for n := r.Divisor; n > 1; n /= 2 {
		mask /= 2
	}
	return ((r.between(0, mask)|r.between(least, most))+7)%(most-least+1) + least
}

func (r dice) text(least, most int32) string {
	const letters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
	text := make([]byte, r.between(least, most))
	for i := range text {
		text[i] = letters[r.IntN(len(letters))]
	}
	return string(text)
}

func (r dice) description() string {
	if r.percent(10) {
		return r.text(9, 21) + "ORIGINAL" + r.text(9, 21)
	}
	return r.text(26, 50)
}

func isOriginal(description string) bool { return strings.Contains(description, "ORIGINAL") }

func lastName(n int32) string {
	syllables := [...]string{"BAR", "OUGHT", "ABLE", "PRI", "PRES", "ESE", "ANTI", "CALLY", "ATION", "EING"}
	return syllables[n/100] + syllables[n/10%10] + syllables[n%10]
}

func (r dice) lastName() string { return lastName(r.skewed(255, 0, r.names()-1)) }

func (r dice) place() *pb.Place {
	return &pb.Place{Name: r.text(6, 10), Address: r.text(41, 71), Tax: int64(r.between(0, 2000))}
}

// newItems returns the items by their numbers.
func newItems(s Scale) map[int32]*pb.Item {
	r := newDice(s, 0)
	items := make(map[int32]*pb.Item)
	for i := range s.items() {
		items[i+1] = &pb.Item{Name: r.text(14, 24), Price: int64(r.between(100, 10000)), Data: r.description()}
	}
	return items
}

// newWarehouseData returns the first data of a warehouse, after clause 4.3.3.1.
func newWarehouseData(s Scale, w int32) *warehouseData {
	r := newDice(s, uint64(w))
	data := &warehouseData{state: &pb.WarehouseState{Place: r.place(), Ytd: districts * int64(s.customers()) * firstPayment}}
	for i := range s.items() {
		data.supplies = append(data.supplies, &pb.Supply{Item: i + 1, Quantity: r.between(10, 100),
			Infos: r.text(districts*infoLength, districts*infoLength), Data: r.description()})
	}
	for d := range int32(districts) {
		data.districts[d] = &pb.DistrictData{Rows: r.districtRows(w, d+1), State: &pb.DistrictState{Place: r.place(),
			Ytd: int64(s.customers()) * firstPayment, NextOrder: s.customers() + 1, WarehouseName: data.state.Place.Name,
			WarehouseTax: data.state.Place.Tax}}
	}
	return data
}

// districtRows leaves out the rows that only find others.
func (r dice) districtRows(w, d int32) *pb.DistrictRows {
	rows := new(pb.DistrictRows)
	for i, buyer := range r.Perm(int(r.customers())) {
		id := int32(i + 1)
		rows.Customers = append(rows.Customers, r.newCustomer(id))
		rows.History = append(rows.History, &pb.Paid{Number: int64(id), Customer: &pb.Who{Warehouse: w, District: d, Id: id}, At: loadedAt,
			Amount: firstPayment, Data: r.text(12, 24)})
		o := &pb.Order{Id: id, Warehouse: w, District: d, Customer: int32(buyer + 1), Entered: loadedAt, LineCount: r.between(5, 15), AllLocal: true}
		if id <= r.delivered() {
			o.Carrier = r.between(1, 10)
		} else {
			rows.Waiting = append(rows.Waiting, &pb.Waiting{Order: id})
		}
		for range o.LineCount {
			l := &pb.Line{Item: r.between(1, r.items()), Supply: w, Quantity: 5, Info: r.text(infoLength, infoLength), Delivered: loadedAt}
			if o.Carrier == 0 {
				l.Amount = int64(r.between(1, 999_999))
				l.Delivered = 0
			}
			o.Lines = append(o.Lines, l)
		}
		rows.Orders = append(rows.Orders, o)
	}
	return rows
}

func (r dice) newCustomer(id int32) *pb.Customer {
	c := &pb.Customer{Id: id, Last: r.lastName(), First: r.text(8, 16), Address: r.text(67, 97), Credit: "GC",
		Discount: int64(r.between(0, 5000)), Balance: -firstPayment, Ytd: firstPayment, Payments: 1, Data: r.text(300, maxCustomerData)}
	if id <= r.names() { // so that each name exists
		c.Last = lastName(id - 1)
	}
	if r.percent(10) {
		c.Credit = badCredit
	}
	return c
}
