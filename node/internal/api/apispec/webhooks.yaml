paths:
  /v1/webhooks:
    get:
      operationId: listWebhooks
      tags: [Webhooks]
      summary: The company's webhooks and their last results
      description: For owners and operators.
      responses:
        "200":
          description: The webhooks in the order of their names, without their secrets.
          content:
            application/json:
              schema:
                type: object
                required: [webhooks]
                properties:
                  webhooks: {type: array, items: {$ref: "#/components/schemas/Webhook"}}
        "304": {$ref: "#/components/responses/NotModified"}
        default: {$ref: "#/components/responses/Refused"}
    post:
      operationId: addWebhook
      tags: [Webhooks]
      summary: Add a webhook
      description: |
        For owners and operators. The webhook gets the changes that happen from now on, each as a `WebhookDelivery`. The
        response is 409 if the name is taken, or if the company has 5 webhooks besides the operator's.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [webhook, url, kinds]
              properties:
                webhook: {$ref: "#/components/schemas/Name"}
                url: {$ref: "#/components/schemas/WebhookURL"}
                kinds: {$ref: "#/components/schemas/WebhookKinds"}
      responses:
        "201":
          description: The webhook. Its `secret` signs the deliveries, and cannot be read again.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/AddedWebhook"}
        default: {$ref: "#/components/responses/Refused"}
      callbacks:
        delivery:
          "{$request.body#/url}":
            post:
              operationId: receiveWebhookDelivery
              summary: A change, as Punchclock sends it to your server
              description: |
                Each change arrives at least once. Verify it with a Standard Webhooks library, and respond within 15
                seconds. Punchclock follows no redirect, and does not read the body of the response.
              security: []
              parameters:
                - {name: Webhook-Id, in: header, required: true, description: The same for every attempt to deliver a change., schema: {type: string}}
                - {name: Webhook-Timestamp, in: header, required: true, description: The time of the attempt in seconds since 1970., schema: {type: string}}
                - name: Webhook-Signature
                  in: header
                  required: true
                  description: "`v1,` and the base64 of an HMAC-SHA256. While a secret is rotated there are two, separated by a space."
                  schema: {type: string}
                - {name: Punchclock-Delivery, in: header, required: true, description: "`COMPANY/WEBHOOK/SEQ`, or a unique text for a test.", schema: {type: string}}
                - name: Punchclock-Signature
                  in: header
                  required: true
                  description: "`t=SECONDS,v1=HEX`, with the HMAC-SHA256 of `SECONDS.BODY` under the whole text of the secret."
                  schema: {type: string}
              requestBody:
                required: true
                content:
                  application/json:
                    schema: {$ref: "#/components/schemas/WebhookDelivery"}
              responses:
                "2XX": {description: The change counts as delivered.}
                "410": {description: The webhook is disabled.}
                default: {description: The change is retried for about three days. `Retry-After` pauses the webhook for up to two hours.}
  /v1/webhooks/{webhook}:
    put:
      operationId: changeWebhook
      tags: [Webhooks]
      summary: Change or resume a webhook
      description: |
        The secret stays. Even with unchanged values, this resumes a disabled webhook, and sends the changes again that are
        waiting or were given up. A webhook of the operator gets 403.
      parameters:
        - {name: webhook, in: path, required: true, schema: {$ref: "#/components/schemas/Name"}}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [url, kinds]
              properties:
                url: {$ref: "#/components/schemas/WebhookURL"}
                kinds: {$ref: "#/components/schemas/WebhookKinds"}
      responses:
        "204": {description: The webhook is stored.}
        default: {$ref: "#/components/responses/Refused"}
    delete:
      operationId: removeWebhook
      tags: [Webhooks]
      summary: Remove a webhook and its waiting deliveries
      description: A webhook of the operator gets 403.
      parameters:
        - {name: webhook, in: path, required: true, schema: {$ref: "#/components/schemas/Name"}}
      responses:
        "204": {description: The webhook is removed.}
        default: {$ref: "#/components/responses/Refused"}
  /v1/webhooks/{webhook}/test:
    post:
      operationId: testWebhook
      tags: [Webhooks]
      summary: Ask for a test delivery
      description: |
        A signed delivery of the kind `test` is sent within about ten seconds, and is not retried. A second request within
        10 seconds gets 429, a disabled webhook 409, and a webhook of the operator 403.
      parameters:
        - {name: webhook, in: path, required: true, schema: {$ref: "#/components/schemas/Name"}}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, additionalProperties: false}
      responses:
        "204": {description: The webhook's `testing` is true until its `results` have the test.}
        default: {$ref: "#/components/responses/Refused"}
components:
  schemas:
    WebhookURL:
      description: An https URL in ASCII, without a user or a password. Its host must resolve to a public address.
      type: string
      maxLength: 2000
      example: https://payroll.example.com/punchclock
    WebhookKinds:
      description: >-
        The kinds of change to deliver, among `day`, `correction`, `decision`, `adjustment`, `pay`, `period`, `erasure` and
        `retention`, and the kinds of notice, such as `notice.clock_in_reminder`. Later releases may offer more.
      type: array
      minItems: 1
      uniqueItems: true
      items: {type: string}
      example: [period]
    Webhook:
      type: object
      required: [webhook, kinds, operator, disabled, waiting, given_up, testing, results]
      properties:
        webhook: {$ref: "#/components/schemas/Name"}
        url: {$ref: "#/components/schemas/WebhookURL"}
        kinds: {$ref: "#/components/schemas/WebhookKinds"}
        operator: {type: boolean, description: "The operator added it by command. It is read-only, and shows no URL, maker or results."}
        disabled: {type: boolean, description: Its receiver answered 410.}
        made_by: {type: string, description: "Who chose the URL, at `made_at`. It is missing once that person has been erased."}
        made_by_name: {type: string, description: "That person's name in the roster, in lists only."}
        made_at: {type: string, format: date-time}
        orphaned: {type: boolean, description: "Its maker is no longer an owner, so it sends nothing until an owner saves it again. It then sends the changes that it has missed."}
        waiting: {type: integer, description: How many changes wait for another attempt.}
        given_up: {type: integer, description: How many changes are no longer retried.}
        testing: {type: boolean, description: A test delivery has been asked for and has no result yet.}
        results:
          description: The last 20 attempts, the newest first. The latest test is always among them.
          type: array
          items: {$ref: "#/components/schemas/WebhookResult"}
    AddedWebhook:
      allOf:
        - {$ref: "#/components/schemas/Webhook"}
        - {type: object, required: [secret], properties: {secret: {type: string}}}
    WebhookResult:
      type: object
      required: [at, seq, kind, outcome]
      properties:
        at: {type: string, format: date-time}
        seq: {type: integer, format: int64, description: "The number of the change, or 0 for a test."}
        kind: {type: string, description: "The kind of the change, or `test`."}
        outcome:
          description: >-
            `delivered`, `refused` (a status other than 2xx), `no_public_address` (the host is unknown or private),
            `bad_certificate` or `no_response`.
          type: string
        status: {type: integer, description: "The HTTP status, if the receiver responded."}
    WebhookDelivery:
      description: >-
        A `Change` with its company. A test has the kind `test`, the number 0 and an empty document. A notice has the number 0 too,
        and its document has the person's `name`, the recipients in `to`, a `text` for each language, and a `url`.
      type: object
      required: [company, seq, kind, at, document]
      properties:
        company: {type: string}
        seq: {type: integer, format: int64, minimum: 0}
        kind: {type: string}
        employee: {$ref: "#/components/schemas/EmployeeID"}
        date: {type: string, format: date}
        at: {$ref: "#/components/schemas/Instant"}
        document: {type: object, additionalProperties: true, description: The same as the `document` of a `Change`.}
