# Build it from the root of the repository:
#   docker build --pull -f deploy/Dockerfile -t registry.example.com/greeter:1 .
# --pull fetches the newest patch release of Go, and current time zones for timers.
FROM golang:1.27 AS build
WORKDIR /src
COPY . .
RUN CGO_ENABLED=0 go -C deploy build -trimpath -o /greeter ./greeter

FROM gcr.io/distroless/static-debian13:nonroot
COPY --from=build /greeter /greeter
ENTRYPOINT ["/greeter"]
