paths:
  /v1/sign-in:
    get:
      operationId: getSignInWays
      tags: [Sign-in]
      summary: List the ways back in
      description: Recovery codes and codes from another device are always available.
      security: []
      responses:
        "200":
          description: The result.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/SignInWays"}
        default: {$ref: "#/components/responses/Refused"}
  /v1/sign-in/preview:
    post:
      operationId: previewCode
      tags: [Sign-in]
      summary: See whom a one-time code signs in
      description: The code stays valid.
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/TypedCode"}
      responses:
        "200":
          description: The result.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Offer"}
        default: {$ref: "#/components/responses/Refused"}
  /v1/sign-in/mail:
    post:
      operationId: askForMailCode
      tags: [Sign-in]
      summary: Ask for a code by e-mail
      description: The response is the same for an unknown address. An address gets 3 codes in 15 minutes and 10 a day.
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/MailCodeRequest"}
      responses:
        "204":
          description: Done.
        default: {$ref: "#/components/responses/Refused"}
  /v1/sign-in/mail/code:
    post:
      operationId: signInByMail
      tags: [Sign-in]
      summary: Enter a code from an e-mail
      description: A code has 15 minutes and 5 tries. Up to 20 companies with the address make an offer.
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/MailCode"}
      responses:
        "200":
          description: The result.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Offers"}
        default: {$ref: "#/components/responses/Refused"}
  /v1/sign-in/recovery:
    post:
      operationId: signInByRecoveryCode
      tags: [Sign-in]
      summary: Enter a recovery code
      description: The code is spent when its offer is redeemed.
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RecoveryCode"}
      responses:
        "200":
          description: The result.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Offers"}
        default: {$ref: "#/components/responses/Refused"}
  /v1/sign-in/passkey/options:
    post:
      operationId: beginPasskeySignIn
      tags: [Sign-in]
      summary: Get a challenge for a passkey
      description: The challenge works once, at any node, within 15 minutes.
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NoMembers"}
      responses:
        "200":
          description: The result.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/PasskeyOptions"}
        default: {$ref: "#/components/responses/Refused"}
  /v1/sign-in/passkey:
    post:
      operationId: signInByPasskey
      tags: [Sign-in]
      summary: Present a passkey
      description: The authenticator must have verified its user.
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/PasskeyAssertion"}
      responses:
        "200":
          description: The result.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Offers"}
        default: {$ref: "#/components/responses/Refused"}
  /v1/me/sign-in:
    get:
      operationId: getOwnSignIn
      tags: [Sign-in]
      summary: List one's own devices and ways back in
      description: A session that lacks some of the person's roles sees only what descends from the same code.
      responses:
        "200":
          description: The result.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/OwnSignIn"}
        default: {$ref: "#/components/responses/Refused"}
  /v1/me/devices/{id}:
    parameters:
      - {name: id, in: path, required: true, description: From the list., schema: {type: string}}
    delete:
      operationId: endOwnDevice
      tags: [Sign-in]
      summary: Sign out one's own device
      description: An unknown id changes nothing.
      responses:
        "204":
          description: Done.
        default: {$ref: "#/components/responses/Refused"}
  /v1/me/passkeys/{id}:
    parameters:
      - {name: id, in: path, required: true, description: From the list., schema: {type: string}}
    delete:
      operationId: removePasskey
      tags: [Sign-in]
      summary: Remove one's own passkey
      description: An unknown id changes nothing.
      responses:
        "204":
          description: Done.
        default: {$ref: "#/components/responses/Refused"}
  /v1/me/device-codes:
    post:
      operationId: makeDeviceCode
      tags: [Sign-in]
      summary: Make a code for one's next device
      description: It is valid for 5 minutes. A person with 50 devices and unused codes gets a conflict.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NoMembers"}
      responses:
        "201":
          description: The result.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/DeviceCode"}
        default: {$ref: "#/components/responses/Refused"}
  /v1/me/passkeys/options:
    post:
      operationId: beginPasskey
      tags: [Sign-in]
      summary: Begin to add a passkey
      description: Only the same session can finish.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NoMembers"}
      responses:
        "200":
          description: The result.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/PasskeyOptions"}
        default: {$ref: "#/components/responses/Refused"}
  /v1/me/passkeys:
    post:
      operationId: addPasskey
      tags: [Sign-in]
      summary: Add a passkey
      description: A person can have 10.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/PasskeyResponse"}
      responses:
        "204":
          description: Done.
        default: {$ref: "#/components/responses/Refused"}
  /v1/me/recovery-codes:
    post:
      operationId: makeRecoveryCodes
      tags: [Sign-in]
      summary: Replace an owner's recovery codes
      description: The codes are shown only here.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NoMembers"}
      responses:
        "201":
          description: The result.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RecoveryCodes"}
        default: {$ref: "#/components/responses/Refused"}
  /v1/me/confirmed-email:
    put:
      operationId: confirmEmail
      tags: [Sign-in]
      summary: Confirm one's address on the roster
      description: Codes sent there then give all of the person's roles.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ConfirmedEmail"}
      responses:
        "204":
          description: Done.
        default: {$ref: "#/components/responses/Refused"}
  /v1/company/sign-in:
    put:
      operationId: setSignInPolicy
      tags: [Access]
      summary: Require the identity provider
      description: For owners. Turning it on needs a provider's token, and ends every person's sessions, passkeys and recovery codes.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/SignInPolicy"}
      responses:
        "204":
          description: Done.
        default: {$ref: "#/components/responses/Refused"}
components:
  schemas:
    SignInWays:
      type: object
      required: [mail]
      properties:
        mail: {type: boolean}
        passkey_domain: {type: string}
        takes_token: {type: boolean, description: "Every node accepts the member `token` with a code or a passkey."}
    DeviceToken:
      type: string
      description: >-
        A new token, as for POST /v1/session. Unless the sign-in leads to several companies, the offer is redeemed for this
        token at once, which is faster. Repeat the token with the offer's code at POST /v1/session.
    RecoveryCode:
      type: object
      required: [code]
      properties:
        code: {type: string}
        token: {$ref: "#/components/schemas/DeviceToken"}
    PasskeyAssertion:
      type: object
      required: [credential]
      properties:
        credential: {type: object, additionalProperties: true, description: "The result of PublicKeyCredential.toJSON()."}
        token: {$ref: "#/components/schemas/DeviceToken"}
    TypedCode:
      type: object
      required: [code]
      properties:
        code: {type: string}
    Offer:
      type: object
      required: [code, company, company_name, subject, name, role, roles]
      properties:
        code: {type: string, description: "For POST /v1/session."}
        company: {type: string}
        company_name: {type: string}
        subject: {type: string}
        name: {type: string}
        role: {type: string}
        roles: {type: array, items: {type: string}}
    Offers:
      type: object
      required: [offers]
      properties:
        offers: {type: array, items: {$ref: "#/components/schemas/Offer"}}
    MailCodeRequest:
      type: object
      required: [email, request]
      properties:
        email: {type: string, maxLength: 254}
        request: {type: string, description: "A new secret in the form of a session's token."}
        language: {type: string}
    MailCode:
      type: object
      required: [request, code]
      properties:
        request: {type: string}
        code: {type: string}
        token: {$ref: "#/components/schemas/DeviceToken"}
    NoMembers:
      type: object
    PasskeyOptions:
      type: object
      required: [publicKey]
      properties:
        publicKey: {type: object, additionalProperties: true, description: "WebAuthn's JSON form of the options."}
    PasskeyResponse:
      type: object
      required: [credential]
      properties:
        credential: {type: object, additionalProperties: true, description: "The result of PublicKeyCredential.toJSON()."}
    OwnSignIn:
      type: object
      required: [name, company_name, email_confirmed, can_add, limited, fewer_roles, require_provider, recovery_codes, devices, passkeys]
      properties:
        name: {type: string}
        company_name: {type: string}
        email: {type: string}
        email_confirmed: {type: boolean}
        can_add: {type: boolean, description: "This token can add devices and passkeys."}
        limited: {type: boolean, description: "What it adds ends with the first session of its code."}
        fewer_roles: {type: boolean, description: "The person has a role that this token lacks."}
        require_provider: {type: boolean}
        recovery_codes: {type: integer}
        devices: {type: array, items: {$ref: "#/components/schemas/OwnDevice"}}
        passkeys: {type: array, items: {$ref: "#/components/schemas/OwnPasskey"}}
    OwnDevice:
      type: object
      required: [id, current, signed_in_at, ends_at]
      properties:
        id: {type: string}
        device: {type: string}
        current: {type: boolean}
        signed_in_at: {type: string, format: date-time}
        ends_at: {type: string, format: date-time}
    OwnPasskey:
      type: object
      required: [id, made_at]
      properties:
        id: {type: string}
        device: {type: string}
        made_at: {type: string, format: date-time}
    DeviceCode:
      type: object
      required: [code, code_ends_at]
      properties:
        code: {type: string}
        code_ends_at: {type: string, format: date-time}
    RecoveryCodes:
      type: object
      required: [codes]
      properties:
        codes: {type: array, items: {type: string}}
    ConfirmedEmail:
      type: object
      required: [email]
      properties:
        email: {type: string}
    SignInPolicy:
      type: object
      required: [require_provider]
      properties:
        require_provider: {type: boolean}
