// Calls tools with the TypeScript SDK of the Model Context Protocol. The argument is the URL of the tools.
import { Client, StreamableHTTPClientTransport } from "@modelcontextprotocol/client"

const client = new Client({ name: "test", version: "1" }, { capabilities: { elicitation: {} } })
client.setRequestHandler("elicitation/create", ({ params }) => {
  console.log("asked:", params.message)
  return { action: "accept", content: { approve: true } }
})
await client.connect(new StreamableHTTPClientTransport(new URL(process.argv[2])))
const { tools } = await client.listTools()
console.log(tools.find(tool => tool.name === "Account_Pay").description)
for (let i = 0; i < 2; i++) {
  const { content } = await client.callTool({ name: "Account_Pay", arguments: { account: "alice", to: "bob", cents: 100 } })
  console.log(content.map(part => part.text).join(" "))
}
await client.close()
